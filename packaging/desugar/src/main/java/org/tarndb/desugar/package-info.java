/**
 * A Maven plugin that generates the code of lambdas and records during the build. The JVM would generate it in every
 * run. Up to eight lambdas of a class share one generated class, which appears in stack traces as
 * {@code Owner$$Lambda0}.
 *
 * <p>The classes behave the same without the plugin, unless class initialization has a cycle. The initializer of an
 * interface with default methods must not ask another class for a lambda that implements the interface.
 */
@NullMarked
package org.tarndb.desugar;

import org.jspecify.annotations.NullMarked;
