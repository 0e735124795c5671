package org.tarndb.storage.sort;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * A queue of work items that moves them to a temporary file when they exceed a heap size. An item consists of a tag
 * and of byte strings. The distinct tags stay on the heap, so there must be few of them. Methods fail like those of
 * {@link SpillFile}. Not thread-safe.
 */
public final class SpillQueue<T> implements Iterable<SpillQueue.Item<T>> {
    private static final int OBJECT_BYTES = 32;
    private static final int BLOCK_BYTES = 64 << 10;

    /** An element of the queue. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    public record Item<T>(T tag, byte[] @Nullable [] fields) {
        public byte[] get(int field) {
            return Objects.requireNonNull(fields[field]);
        }

        public byte @Nullable [] getOrNull(int field) {
            return fields[field];
        }
    }

    private final Supplier<SortFiles> files;
    private final long maxHeapBytes;
    private final List<T> tags = new ArrayList<>(0);
    private final List<Item<T>> newest = new ArrayList<>(0);
    private long heapBytes;
    private @Nullable SpillFile file;

    /** Creates a queue. The owner of {@code files} must delete them if the queue is abandoned. */
    public SpillQueue(Supplier<SortFiles> files, long maxHeapBytes) {
        this.files = files;
        this.maxHeapBytes = maxHeapBytes;
    }

    public boolean isEmpty() {
        return file == null && newest.isEmpty();
    }

    /** Returns the estimated size of the items that have not spilled. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Appends an item. The fields are not copied and must not be modified. */
    public void add(T tag, byte[] @Nullable ... fields) {
        Item<T> item = new Item<>(tag, fields);
        newest.add(item);
        heapBytes += sizeOf(item);
        if (heapBytes > maxHeapBytes) {
            spill();
        }
    }

    private long sizeOf(Item<T> item) {
        long bytes = OBJECT_BYTES;
        for (byte[] field : item.fields) {
            bytes += OBJECT_BYTES + (field == null ? 0 : field.length);
        }
        return bytes;
    }

    private void spill() {
        if (file == null) {
            file = new SpillFile(files.get());
        }
        for (int next = 0; next < newest.size(); ) {
            ByteWriter block = new ByteWriter();
            for (long bytes = 0; bytes < BLOCK_BYTES && next < newest.size(); next++) {
                write(block.putBoolean(true), newest.get(next));
                bytes += sizeOf(newest.get(next));
            }
            byte[] encoded = block.putBoolean(false).toBytes();
            file.append(encoded, 0, encoded.length);
        }
        newest.clear();
        heapBytes = 0;
    }

    private void write(ByteWriter block, Item<T> item) {
        int tag = tags.size() - 1;
        while (tag >= 0 && tags.get(tag) != item.tag) {
            tag--;
        }
        if (tag < 0) {
            tag = tags.size();
            tags.add(item.tag);
        }
        block.putVarint(tag).putVarint(item.fields.length);
        for (byte[] field : item.fields) {
            block.putBoolean(field != null);
            if (field != null) {
                block.putBytes(field);
            }
        }
    }

    private Item<T> read(ByteReader block) {
        T tag = tags.get(block.getInt());
        byte[][] fields = new byte[block.getCount()][];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = block.getBoolean() ? block.getBytes() : null;
        }
        return new Item<>(tag, fields);
    }

    /** Reads the items, oldest first, without removing them. The queue must not change meanwhile. */
    @Override
    public Iterator<Item<T>> iterator() {
        return new Iterator<>() {
            private Iterator<Item<T>> items = file == null ? newest.iterator() : Collections.emptyIterator();
            private @Nullable SpillFile unread = file;
            private long offset;

            @Override
            public boolean hasNext() {
                while (!items.hasNext() && unread != null) {
                    if (offset < unread.size()) {
                        byte[] bytes = unread.read(offset);
                        offset += SpillFile.HEADER_BYTES + bytes.length;
                        items = readBlock(new ByteReader(bytes, "temporary file"))
                                .iterator();
                    } else {
                        unread = null;
                        items = newest.iterator();
                    }
                }
                return items.hasNext();
            }

            @Override
            public Item<T> next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return items.next();
            }
        };
    }

    private List<Item<T>> readBlock(ByteReader block) {
        List<Item<T>> items = new ArrayList<>();
        while (block.getBoolean()) {
            items.add(read(block));
        }
        return items;
    }

    /** Removes all items, oldest first, and passes them to an action, which must not add to this queue. */
    public void drain(Consumer<Item<T>> action) {
        if (file == null) {
            newest.forEach(action);
        } else {
            try (SpillFile spilled = file) {
                Iterator<Item<T>> items = iterator();
                file = null;
                items.forEachRemaining(action);
            }
        }
        newest.clear();
        tags.clear();
        heapBytes = 0;
    }
}
