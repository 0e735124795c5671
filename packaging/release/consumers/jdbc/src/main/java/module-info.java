module com.example {
    requires java.sql;
}
