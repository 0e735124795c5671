package org.tarndb.examples.shop;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

/** The stored customers. */
interface CustomerRepository extends JpaRepository<Customer, Long> {
    List<Customer> findTop10ByOrderByIdDesc();
}
