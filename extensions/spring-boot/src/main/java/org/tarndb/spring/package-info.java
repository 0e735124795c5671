/** Spring Boot auto-configuration for Tarn. */
@NullMarked
package org.tarndb.spring;

import org.jspecify.annotations.NullMarked;
