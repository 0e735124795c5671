package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/** The encoding of a store in a manifest: its size, its memtable and references to its runs. */
public final class StoreCodec {
    private StoreCodec() {}

    /** Writes a store that has no frozen memtables. */
    public static void write(ByteWriter out, SortedStore store) {
        Representation representation = store.representation;
        List<Layer> layers = representation.stack().layers();
        out.putVarint(store.size()).putVarint(layers.size());
        for (Layer layer : layers) {
            List<Run> runs = ((RunLayer) layer).runs;
            out.putVarint(runs.size());
            runs.forEach(run -> run.write(out));
        }
        Tree<byte[]> memtable = representation.memtable().tree();
        out.putVarint(memtable.size());
        for (Cursor<byte[]> cursor = memtable.cursor(KeyRange.all()); cursor.next(); ) {
            out.putBytes(cursor.key())
                    .putBoolean(cursor.value() == Run.TOMBSTONE)
                    .putBytes(cursor.value());
        }
    }

    /** Reads a store without accessing its runs. */
    public static SortedStore read(ByteReader in, RunDirectory directory) {
        long size = in.getVarint();
        List<Layer> layers = new ArrayList<>();
        for (int layer = in.getCount(); layer > 0; layer--) {
            List<Run> runs = new ArrayList<>();
            for (int run = in.getCount(); run > 0; run--) {
                runs.add(Run.read(in, directory));
            }
            layers.addAll(RunLayer.of(runs));
        }
        StoreEditor editor = new StoreEditor(new Representation(Memtable.EMPTY, new LayerStack(layers)), size);
        for (int entry = in.getCount(); entry > 0; entry--) {
            byte[] key = in.getBytes();
            boolean deleted = in.getBoolean();
            byte[] value = in.getBytes();
            editor.write(key, deleted ? null : value.length == 0 ? SortedStore.NO_VALUE : value);
        }
        return editor.build();
    }
}
