package org.tarndb.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import org.jspecify.annotations.Nullable;

/** A JPA entity whose identifiers Hibernate allocates in blocks. */
@Entity
class Seat {
    @Id
    @GeneratedValue(generator = "seat_seq")
    @SequenceGenerator(name = "seat_seq", allocationSize = 5)
    @Nullable
    Long id;
}
