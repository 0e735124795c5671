/**
 * A Maven plugin that generates the code of lambdas and records during the build. The JVM would generate it in every
 * run, which delays the first row by a fifth. The classes behave the same without the plugin, as in an IDE. See
 * docs/internals/benchmarks.md.
 */
@NullMarked
package org.tarndb.desugar;

import org.jspecify.annotations.NullMarked;
