package org.tarndb.spring;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;

/** A Spring Data JPA repository. */
interface Tickets extends JpaRepository<Ticket, Long> {
    Page<Ticket> findByCodeContainingIgnoreCase(String text, Pageable page);
}
