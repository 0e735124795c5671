/**
 * Lexical tools for shells and script runners: statement splitting, detection of incomplete input and syntax
 * highlighting. They accept any text, including invalid SQL.
 */
@NullMarked
package org.tarndb.parser.script;

import org.jspecify.annotations.NullMarked;
