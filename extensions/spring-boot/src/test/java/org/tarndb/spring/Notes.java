package org.tarndb.spring;

import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.ListCrudRepository;

/** A Spring Data JDBC repository. */
interface Notes extends ListCrudRepository<Notes.Note, Long> {
    @Table
    record Note(
            @Id @Nullable Long id, String title, List<String> tags, Instant written, DayOfWeek day, List<Line> lines) {}

    record Line(String words) {}

    List<Note> findTop5ByTitleStartingWithOrderById(String prefix);
}
