package org.tarndb.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The attributes that distinguish a node's own files from a copy. They belong to the watermark, and to an empty marker
 * that each start replaces.
 *
 * @param changed the marker's ctime, which a copy cannot keep, but a change of the owner also sets
 * @param written the marker's creation and modification times, which reveal a copy that has received the same inode
 */
record Origin(String markerInode, String changed, String written, String watermarkInode) {
    static Origin of(FileSystem files, Path marker, Path watermark) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(marker, BasicFileAttributes.class);
            List<String> fingerprints = files.fingerprints(marker);
            return new Origin(
                    find(fingerprints, "ino="),
                    find(fingerprints, "ctime="),
                    attributes.creationTime() + " " + attributes.lastModifiedTime(),
                    find(files.fingerprints(watermark), "ino="));
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not get the status of \"" + marker + "\"", e);
        }
    }

    /** Returns an attribute, or the creation time on Windows, which has no other. */
    private static String find(List<String> fingerprints, String prefix) {
        return fingerprints.stream()
                .filter(value -> value.startsWith(prefix))
                .findAny()
                .orElse(fingerprints.get(0));
    }

    static Origin parse(List<String> lines) {
        return new Origin(lines.get(0), lines.get(1), lines.get(2), lines.get(3));
    }

    String format() {
        return String.join("\n", markerInode, changed, written, watermarkInode);
    }

    boolean isCopyOf(Origin recorded) {
        boolean untouched = changed.equals(recorded.changed);
        if (!markerInode.equals(recorded.markerInode)) {
            return !untouched; // Some file systems renumber their inodes when they are mounted.
        }
        // A tool that restores only changed files can leave the marker alone, but replaces the watermark.
        return !watermarkInode.equals(recorded.watermarkInode) || !(untouched || written.equals(recorded.written));
    }
}
