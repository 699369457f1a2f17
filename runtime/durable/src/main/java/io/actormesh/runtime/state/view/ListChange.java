package io.actormesh.runtime.state.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change of one row's entries in the table of a list.
 *
 * @param removed the elements whose entries are deleted first, or null to delete all entries
 * @param added the values of the {@linkplain ViewTable#columnsOf columns} of each new entry
 */
public record ListChange(@Nullable List<Object> removed, List<List<@Nullable Object>> added) {}
