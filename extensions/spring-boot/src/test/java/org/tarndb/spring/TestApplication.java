package org.tarndb.spring;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** The application of the starter's tests. */
@SpringBootConfiguration
@EnableAutoConfiguration
class TestApplication {}
