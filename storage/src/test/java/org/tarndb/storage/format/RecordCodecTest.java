package org.tarndb.storage.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the rules of docs/internals/file-format.md with the records of two imaginary releases. */
class RecordCodecTest {
    enum OldColor {
        RED
    }

    enum NewColor {
        RED,
        BLUE
    }

    sealed interface OldKinds {}

    sealed interface NewKinds {}

    @Stored(1)
    record Old(
            @Stored(1) long id,
            @Stored(3) OldColor color,
            @Stored(9) String name) implements OldKinds {}

    @Stored(1)
    record New(
            @Stored(9) String name,
            @Stored(1) long id,
            @Stored(3) NewColor color,
            @Stored(value = 2, optional = true) List<String> hints,
            @Stored(value = 4, nullable = true) @Nullable String note)
            implements NewKinds {}

    @Stored(2)
    record Added() implements NewKinds {}

    private static <T> byte[] write(Class<T> type, T value) {
        ByteWriter out = new ByteWriter();
        RecordCodec.write(out, type, value);
        return out.toBytes();
    }

    private static <T> T read(Class<T> type, byte[] bytes) {
        ByteReader in = new ByteReader(bytes, "the record");
        T value = RecordCodec.read(in, type);
        in.requireEnd();
        return value;
    }

    private static void assertUnsupported(String feature, NewKinds value) {
        TarnException e = assertThrows(TarnException.class, () -> read(OldKinds.class, write(NewKinds.class, value)));
        assertEquals(ErrorCode.FILE_FORMAT_UNKNOWN, e.code());
        assertEquals("the record requires an unsupported feature: " + feature, e.primaryMessage());
    }

    @Test
    void writesSpecifiedBytes() {
        New value = new New("n", 300, NewColor.RED, List.of("h"), "");
        assertEquals(
                "01 02 ac 02 05 03 01 01 68 08 00 12 01 6e 00",
                HexFormat.ofDelimiter(" ").formatHex(write(NewKinds.class, value)));
        assertEquals(value, read(NewKinds.class, write(NewKinds.class, value)));
    }

    @Test
    void suppliesDefaultsForAbsentFields() {
        assertEquals(
                new New("n", 7, NewColor.RED, List.of(), null),
                read(New.class, write(Old.class, new Old(7, OldColor.RED, "n"))));
    }

    @Test
    void skipsUnknownOptionalFieldAndUnusedRequiredField() {
        assertEquals(
                new Old(7, OldColor.RED, "n"),
                read(Old.class, write(New.class, new New("n", 7, NewColor.RED, List.of("a", "b"), null))));
    }

    @Test
    void rejectsUnknownRequiredFieldKindAndConstant() {
        assertUnsupported("field 4 of Old", new New("n", 7, NewColor.RED, List.of(), ""));
        assertUnsupported("OldColor BLUE", new New("n", 7, NewColor.BLUE, List.of(), null));
        assertUnsupported("kind 2 of OldKinds", new Added());
    }

    sealed interface Forgetful {}

    record UnnumberedKind() implements Forgetful {}

    record UnnumberedField(@Stored(1) int a, int b) {}

    record DuplicateNumber(@Stored(1) int a, @Stored(1) int b) {}

    record UnsupportedType(@Stored(1) double a) {}

    record UndeclaredNull(@Stored(1) @Nullable String a) {}

    @Test
    void failsToWriteIncompleteDeclarations() {
        assertThrows(IllegalStateException.class, () -> write(Forgetful.class, new UnnumberedKind()));
        assertThrows(IllegalStateException.class, () -> write(UnnumberedField.class, new UnnumberedField(1, 2)));
        assertThrows(IllegalStateException.class, () -> write(DuplicateNumber.class, new DuplicateNumber(1, 2)));
        assertThrows(IllegalStateException.class, () -> write(UnsupportedType.class, new UnsupportedType(1)));
        assertThrows(IllegalStateException.class, () -> write(UndeclaredNull.class, new UndeclaredNull(null)));
    }
}
