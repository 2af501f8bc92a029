package dev.seedlog.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests encoding and decoding of keys and values. The check registry-clients compares them with real clients. */
class FramedCodecTest {

    @AutoClose
    private final RegistryClient client = new RegistryClient();
    private final FramedCodec codec = client.registry.codec();

    private static String quoted(String text) {
        return text.replace('\'', '"');
    }

    @BeforeEach
    void preload() {
        client.registry.preload("avro", 1, "AVRO", quoted("""
                {'type':'record','name':'A','fields':[{'name':'n','type':'long'},
                 {'name':'note','type':['null','string'],'default':null},
                 {'name':'tags','type':{'type':'map','values':{'type':'array','items':'bytes'}}},
                 {'name':'state','type':{'type':'enum','name':'S','symbols':['NEW','PAID']}}]}"""));
        client.registry.preload("proto", 2, "PROTOBUF", quoted("""
                syntax = 'proto3';
                message A { uint64 n = 1; map<int32, A> parts = 2; repeated bytes data = 3; S state = 4; }
                enum S { NEW = 0; PAID = 1; }"""));
        client.registry.preload("json", 3, "JSON", "{}");
        client.registry.preload("text", 4, "AVRO", quoted("'string'"));
        client.registry.preload("nulls", 5, "AVRO", quoted("{'type':'array','items':'null'}"));
        client.registry.preload("cycle", 6, "AVRO",
                quoted("{'type':'record','name':'C','fields':[{'name':'c','type':'C'}]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            avro  | {'n':-5,'note':'x','tags':{'a':['AQI=']},'state':'PAID'}
            proto | {'n':18446744073709551615,'parts':{'7':{'n':0,'parts':{},'data':[],'state':'NEW'}},\
            'data':['AQI='],'state':'PAID'}
            json  | {'a':[1,2.5]}
            """)
    void aValueSurvivesEncodingAndDecoding(String subject, String json) {
        assertEquals(quoted(json), codec.decode(codec.encode(subject, quoted(json))));
    }

    @Test
    void dataWithoutAHeaderIsNotDecoded() {
        assertNull(codec.decode(new byte[] {'h', 'e', 'l', 'l', 'o', '!'}));
    }

    @ParameterizedTest
    @CsvSource({"0000000063, Schema 99 not found", "0000000004feffffff0f, exceeds the remaining",
        "0000000005feffffff07, too many values", "0000000006, too", "0000000001, ends too early",
        "000000000402410000, follow the value", "000000000200120affffffff07, schema 2", "00000000020e, schema 2",
        "0000000003, empty"})
    void undecodableDataHasAReason(String hex, String reason) {
        var error = assertThrows(IllegalArgumentException.class, () -> codec.decode(HexFormat.of().parseHex(hex)));

        assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            avro  | {'n':1,'tags':{}}                       | value.state is missing
            avro  | {'n':'1','tags':{},'state':'NEW'}       | value.n is not a valid long
            avro  | {'m':1}                                 | value.m is not a field of A
            proto | {'m':1}                                 | no field 'm'
            none  | 1                                       | not found
            """)
    void aValueThatDoesNotFitIsRejected(String subject, String json, String reason) {
        var error = assertThrows(IllegalArgumentException.class, () -> codec.encode(subject, quoted(json)));

        assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
    }
}
