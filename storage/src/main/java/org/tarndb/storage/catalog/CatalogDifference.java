package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * The stored form of an earlier catalog, given a newer one.
 *
 * @param ids the IDs under which the definition, the comments or the privileges differ
 * @param objects the earlier objects that have one of these IDs
 * @param rest the other definitions, or null if they equal those of the newer catalog
 */
record CatalogDifference(
        @Stored(1) Set<Long> ids,
        @Stored(2) List<SchemaObject> objects,
        @Stored(3) Map<Long, List<String>> arrayNames,
        @Stored(4) Map<ObjectAddress, String> comments,
        @Stored(5) Map<ObjectAddress, Acl> acls,
        @Stored(value = 6, nullable = true) @Nullable Rest rest) {

    /** @param access the users and databases, without access control lists */
    record Rest(
            @Stored(1) SortedMap<String, Long> schemas,
            @Stored(2) SortedMap<String, String> properties,
            @Stored(3) SortedMap<String, PublicationDef> publications,
            @Stored(4) SortedMap<String, LogicalPublication> streamed,
            @Stored(5) AccessControl access) {
        boolean isSameAs(Rest other) {
            return schemas.equals(other.schemas)
                    && properties.equals(other.properties)
                    && publications.equals(other.publications)
                    && streamed.equals(other.streamed)
                    && access.hasSameEntries(other.access);
        }
    }

    /** Compares two catalogs in time proportional to what they do not share. */
    static CatalogDifference between(Catalog earlier, Catalog newer) {
        Set<Long> ids = new TreeSet<>(earlier.idsNotSharedWith(newer));
        ids.addAll(newer.idsNotSharedWith(earlier));
        ids.addAll(earlier.commentMap().idsNotSharedWith(newer.commentMap()));
        ids.addAll(earlier.access().acls().idsNotSharedWith(newer.access().acls()));
        List<SchemaObject> objects = new ArrayList<>();
        Map<Long, List<String>> arrayNames = new TreeMap<>();
        Map<ObjectAddress, String> comments = new LinkedHashMap<>();
        Map<ObjectAddress, Acl> acls = new LinkedHashMap<>();
        for (long id : ids) {
            Outline outline = earlier.graph().outlines().get(id);
            if (outline != null) {
                objects.add(outline.object);
                arrayNames.put(id, outline.arrayNames);
            }
            comments.putAll(earlier.commentsOf(id));
            acls.putAll(earlier.access().acls().entriesOf(id));
        }
        Rest rest = earlier.rest().isSameAs(newer.rest()) ? null : earlier.rest();
        return new CatalogDifference(ids, objects, arrayNames, comments, acls, rest);
    }

    Catalog applyTo(Catalog newer) {
        return newer.withDefinitions(
                Objects.requireNonNullElse(rest, newer.rest()),
                newer.graph().replace(ids, objects, arrayNames),
                newer.commentMap().replace(ids, comments),
                newer.access().acls().replace(ids, acls));
    }
}
