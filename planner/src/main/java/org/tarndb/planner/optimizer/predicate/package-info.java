/** Analysis of Calcite expressions: conversion to Tarn expressions, extraction of key bounds, and index matching. */
@NullMarked
package org.tarndb.planner.optimizer.predicate;

import org.jspecify.annotations.NullMarked;
