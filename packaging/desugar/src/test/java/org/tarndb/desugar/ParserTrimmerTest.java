package org.tarndb.desugar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The inputs have the form of ANTLR 4.13's output. The parser's own tests run on the rewritten code. */
class ParserTrimmerTest {
    @Test
    void removesErrorRecoveryAndKeepsInvokingStates() {
        assertTrims("""
                \ttry {
                setState(1);
                _errHandler.sync(this);
                _alt = getInterpreter().adaptivePredict(_input,16,_ctx);
                enterOuterAlt(_localctx, 1);
                setState(2);
                match(NOT);
                _localctx = new CastContext(_localctx);
                enterOuterAlt(_localctx, 2);
                setState(3);
                ((CastContext)_localctx).type = typeName();
                setState(4);
                primary();
                }
                catch (RecognitionException re) {
                _errHandler.recover(this, re);
                }
                finally {
                exitRule();
                }
                """, """
                \t{
                _alt = predict(16);
                match(NOT);
                _localctx = enterAlternative(new CastContext(_localctx));
                setState(3);
                ((CastContext)_localctx).type = typeName();
                setState(4);
                primary();
                }
                exitRule();
                """);
    }

    @Test
    void refersToRulesByIndex() {
        assertTrims("enterRule(_localctx, 70, RULE_typeName);", "enter(_localctx, RULE_typeName);");
        assertTrims("return getRuleContext(TypeNameContext.class,i);", "return child(RULE_typeName,i);");
        assertTrims("return getRuleContexts(TypeNameContext.class);", "return children(RULE_typeName);");
    }

    @Test
    void replacesMasksWithTable() {
        assertTrims(
                "if ((((_la) & ~0x3f) == 0 && ((1L << _la) & 10L) != 0)"
                        + " || ((((_la - 70)) & ~0x3f) == 0 && ((1L << (_la - 70)) & -9223372036854775807L) != 0)) {",
                "if ((lookUp(\"00101" + "0".repeat(66) + "1" + "0".repeat(62) + "1\", _la) != 0)) {");
    }

    @Test
    void replacesOnlySwitchesWithManyLabels() {
        String types = IntStream.rangeClosed(1, 12)
                .mapToObj(i -> "T" + i + "=" + i + ",")
                .collect(Collectors.joining(" "));
        String labels = IntStream.rangeClosed(2, 12)
                .mapToObj(i -> "\tcase T" + i + ":\n")
                .collect(Collectors.joining());
        String rest = "\t\tswitch (NEXT) {\n\t\tcase T1:\n\t\t\tbreak;\n\t\t}\n\tdefault:\n\t}\n";
        assertTrims(
                types + "\n\tswitch (_input.LA(1)) {\n" + labels + "\t\tbreak;\n\tcase EOF:\n"
                        + rest.replace("NEXT", "_input.LA(1)"),
                types + "\n\tswitch (lookUp(\"20011111111111\", nextType)) {\n\tcase 1:\n\t\tbreak;\n\tcase 2:\n"
                        + rest.replace("NEXT", "nextType"));
    }

    @Test
    void rejectsRuleWithArguments() {
        assertThrows(
                IllegalArgumentException.class,
                () -> ParserTrimmer.trim("private ValueContext value(int _p) throws RecognitionException {"));
    }

    private static void assertTrims(String source, String expected) {
        assertEquals(expected, ParserTrimmer.trim(source));
        assertEquals(expected, ParserTrimmer.trim(expected));
        assertEquals(expected, ParserTrimmer.trim(source.replace("\n", "\r\n")).replace("\r\n", "\n"));
    }
}
