package com.example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs a join through the data source that the starter configures. */
@SpringBootApplication
public class Application {
    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments)) {
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            jdbc.execute("CREATE TABLE note (id int PRIMARY KEY, body text)");
            jdbc.update("INSERT INTO note VALUES (?, ?)", 1, "Tarn works");
            System.out.println(jdbc.queryForObject("SELECT a.body FROM note a JOIN note b USING (id)", String.class));
        }
    }
}
