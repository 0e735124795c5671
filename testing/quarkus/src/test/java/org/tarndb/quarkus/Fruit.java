package org.tarndb.quarkus;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
public class Fruit {
    @Id
    @GeneratedValue
    Long id;

    @Column(unique = true)
    String name = "apple";

    Instant picked = Instant.EPOCH;
}
