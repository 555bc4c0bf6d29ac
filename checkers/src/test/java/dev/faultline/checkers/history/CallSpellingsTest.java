package dev.faultline.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The many ways in which recorders write the same call. */
class CallSpellingsTest {
    private static History read(String text, Spelling spelling) throws IOException {
        byte[] bytes = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return History.read(new ByteArrayInputStream(bytes), "calls", bytes.length, Set.of(), spelling);
    }

    /** Records without client and times, separated by slashes, which follow each other. */
    private static History inTurn(String records) throws IOException {
        StringBuilder text = new StringBuilder();
        int time = 0;
        for (String record : records.split(" / ", -1)) {
            text.append("{'client':1,'start':%d,'end':%d,%s}\n".formatted(time += 10, time + 5, record));
        }
        return read(text.toString(), Spelling.USUAL);
    }

    private static List<String> calls(History history) {
        return history.operations().stream()
                .map(call -> call.outcome().word() + " " + call.function() + " "
                        + Edn.print(call.value()).replace('"', '\''))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'op':'set','key':'p','value':4                                            | ok put 4
        'op':'DEL','key':'p'                                                      | ok delete nil
        'op':'put','args':{'key':'p','value':4},'response':{}                     | ok put 4
        'op':{'Put':{'key':'p','value':4}}                                        | ok put 4
        'cmd':{'type':'put','key':'p','value':4}                                  | ok put 4
        'op':'put','input':{'colour':'red'}                                       | ok put {'colour' 'red'}
        'op':'put','input_val':4,'expected_val':0,'cas_applied':false             | ok put 4
        'op':'put','value':4,'output':{'unknown':true}                            | info put 4
        'op':'put','value':4,'output':{'unknown':false,'found':false}             | ok put 4
        'op':'put','value':4,'timed_out':true,'ok':true                           | info put 4
        'op':'put','value':4,'timeout':5000                                       | ok put 4
        'op':'put','value':4,'result':'unknown'                                   | info put 4
        'op':'put','value':4,'result':'fail'                                      | fail put 4
        'op':'put','value':'failed','result':'failed'                             | ok put 'failed'
        'op':'put','value':4,'status':200,'outcome':'timeout'                     | info put 4
        'op':'put','value':4,'status':503,'outcome':'fail'                        | fail put 4
        'op':'put','value':4,'ok':0                                               | info put 4
        'op':'put','value':4,'err':'OK'                                           | ok put 4
        'op':'cas','expected':1,'value':2                                         | ok cas [1 2]
        'op':'cas','expect':null,'value':2                                        | ok cas [nil 2]
        'op':'compare_and_swap','args':{'from':1,'to':2},'output':{'swapped':true} | ok cas [1 2]
        'op':'cas','old':1,'new':2,'result':'ok','output':{'swapped':false}       | fail cas [1 2]
        'op':'cas','old':1,'new':2,'outcome':'ok','response':{'ok':false}         | fail cas [1 2]
        'op':'cas','old':1,'new':2,'ok':false                                     | info cas [1 2]
        'op':'get','key':'p','value':'','found':false                             | ok get nil
        'op':'get','key':'p','value':'','found':true                              | ok get ''
        'op':'get','key':'p','value':'','found':false,'error':'timeout'           | info get nil
        'op':'get','key':'p','value':null                                         | ok get nil
        'op':'get','key':'p','status':'NOT_FOUND'                                 | ok get nil
        'op':'get','key':'p','outcome':'ok','status':404                          | ok get nil
        'op':'get','key':'p','ok':false,'error':'rpc: key not found'              | ok get nil
        'op':'get','key':'p','output':{'Value':'','Err':'ErrNoKey'}               | ok get nil
        'op':'get','key':'p','error':'leader not found'                           | info get nil
        'op':'get','key':'p','value':4,'result':'ok'                              | ok get 4
        'op':'get','key':'p','value':null,'result':'ok'                           | ok get nil
        'op':'get','key':'p','result':'ok','output':{'found':true,'value':4}      | ok get 4
        'op':'get','key':'p','output':{'v':4}                                     | ok get {'v' 4}
        'op':'get','key':'p','result':'NotFound'                                  | ok get nil
        'op':'get','key':'p','result':'timeout'                                   | info get nil
        'op':'get','key':'p'                                                      | info get nil
        'op':'get','key':'p','found':true                                         | info get nil
        'op':'get','error':'KeyError: p'                                          | ok get nil
        'op':'get','error':'InvalidKeyError'                                      | info get nil
        'op':'get','error':'redis: nil'                                           | ok get nil
        'op':'get','error':'ErrNoRows'                                            | ok get nil
        'op':'get','error':'Cache miss'                                           | ok get nil
        'op':'get','error':'cache miss, and the origin timed out'                 | info get nil
        'op':'get','error':'ENOENT: open p'                                       | ok get nil
        'op':'get','error':'connect ENOENT db.sock'                               | info get nil
        'op':'get','value':4,'status':'HIT'                                       | ok get 4
        'op':'put','value':false,'result':false                                   | ok put false
        'op':'put','value':true,'result':false                                    | fail put true
        'op':'cas','expected':true,'value':false,'result':false                   | fail cas [true false]
        'op':'put','value':4,'status':'failed','error':'read timed out'           | info put 4
        'op':'put','value':4,'status':'failed','error':'connection refused'       | fail put 4
        'op':'put','value':4,'status':'aborted','error':'lock timeout'            | fail put 4
        'op':'put','value':{'state':'sent'},'result':{'state':'sent'}             | ok put {'state' 'sent'}
        'op':'txn','ops':[['w',1,2]],'status':'commit'                            | ok txn [['w' 1 2]]
        'op':'txn','steps':[['w',1,2]],'status':'rollback'                        | fail txn [['w' 1 2]]
        'op':'delete','key':'p','status':'not found'                              | ok delete nil
        """)
    void aRecordIsReadAsItWasMeant(String record, String call) throws IOException {
        assertThat(calls(inTurn(record))).containsExactly(call);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'op':'get','value':4 / 'op':'get'                                         | ok get nil
        'op':'put','value':0 / 'op':'get','value':4 / 'op':'get'                  | info get nil
        'op':'get','value':4 / 'op':'get','blob':'BA=='                           | info get nil
        'op':'get','value':4,'id':1 / 'op':'get','id':2                           | ok get nil
        'op':'get','value':0,'output':4 / 'op':'get','value':0,'output':null      | ok get nil
        'op':'get','value':4,'output':null / 'op':'get','value':0,'output':null   | ok get 0
        'op':'put','value':'pending' / 'op':'get','result':'pending'              | ok get 'pending'
        'op':'put','args':['p','done'] / 'op':'get','args':['p'],'result':'done'  | ok get ['p' 'done']
        'op':'put','value':'done' / 'op':'get','result':'pending'                 | info get nil
        'input':{'op':'get','value':0},'output':{'value':4} / 'input':{'op':'get','value':0},'output':{} | ok get nil
        'op':'cas','old':1,'new':2,'applied':true / 'op':'cas','old':1,'new':3    | info cas [1 3]
        'op':'cas','old':1,'new':2 / 'op':'cas','new':3                           | ok cas [nil 3]
        'op':'put','key':'p','value':4 / 'op':'get','error':'timeout'             | fail get nil
        'op':'put','value':{'value':4} / 'op':'get','result':{'value':4}          | ok get {'value' 4}
        'op':'put','value':4 / 'op':'get','result':{'value':4}                    | ok get 4
        'op':'get','value':4 / 'op':'get','status':'hit'                          | info get nil
        'op':'put','value':4,'result':true / 'op':'put','value':false,'result':false | info put false
        'op':'cas','old':1,'new':2,'result':1 / 'op':'cas','old':1,'new':3,'result':0 | fail cas [1 3]
        'op':'cas','old':1,'new':2,'result':0 / 'op':'cas','old':1,'new':3,'result':1 | ok cas [1 3]
        'op':'put','value':4 / 'op':'cas','old':4,'new':3,'result':0,'ok':true    | fail cas [4 3]
        'op':'put','value':4 / 'op':'cas','old':4,'new':3,'result':0,'error':'eof' | info cas [4 3]
        'op':'add','key':'p' / 'op':'read','value':['p']                          | ok read ['p']
        """)
    void theOtherRecordsShowWhatOneMeans(String records, String last) throws IOException {
        assertThat(calls(inTurn(records))).last().isEqualTo(last);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'op':'put','key':'p','value':4 / 'op':'put','value':5                     | expected the key of this put
        'op':'put','key':'p','value':4 / 'op':'put','value':5,'error':'timeout'   | expected the key of this put
        'op':'put','key':'p','value':4 / 'op':'get','key':null,'value':4          | expected the key of this get
        'op':'put','value':4 / 'op':'get','found':true,'blob':4                   | result of the read, such as "output"; ignored: blob
        """)
    void whatCannotBeKnownIsRefusedWithItsLine(String records, String expectation) {
        assertThatThrownBy(() -> inTurn(records))
                .hasMessageStartingWith("calls:2:1: ")
                .hasMessageContaining(expectation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'call_ns':3,'return_ns':10                        | 7
        'invoke_ts':3,'return_ts':10                      | 7
        'callUnixMicros':3,'returnUnixMicros':10          | 7000
        't_start':3,'t_end':10                            | 7
        'call':3,'ret':10                                 | 7
        'sent_ms':3,'ack_ms':10                           | 7000000
        'start_s':3,'end':10                              | 7000000000
        'start':3,'response_time_ms':1,'end':10,'ends':4  | 7
        'ts':1700000000.5,'latency_ms':0.25               | 250000
        'time_us':3,'duration_us':7                       | 7000
        'start_us':3,'latency_us':7                       | 7000
        'start_ns':3,'duration_us':7                      | 8000
        """)
    void timesHaveManyNamesAndUnits(String times, long nanos) throws IOException {
        History history = read("{'op':'write','value':1," + times + "}", Spelling.USUAL);
        assertThat(history.event(1).time() - history.event(0).time()).isEqualTo(nanos);
    }

    @Test
    void aTimeBesideADurationIsTheStartUnlessTheClientWouldOverlapWithItself() throws IOException {
        String table = "client,op,value,ts,latency_ms\n1,put,4,1700000000000,2\n1,get,4,1700000000005,2\n";
        assertThat(calls(read(table, Spelling.USUAL))).containsExactly("ok put 4", "ok get 4");
        String overlapping = table.replace("000,2", "000,9");
        assertThatThrownBy(() -> read(overlapping, Spelling.USUAL)).hasMessageContaining("\"ts\" may be its end");
        assertThat(calls(read(overlapping, new Spelling(Map.of("start", "ts"), Map.of()))))
                .hasSize(2);
    }

    @Test
    void aDocumentIsAValueIfALaterRecordWritesItOrTheUserNamesItsField() throws IOException {
        assertThat(calls(inTurn("'op':'get','result':{'status':'sent'} / 'op':'put','value':{'status':'sent'}")))
                .startsWith("ok get {'status' 'sent'}");
        Spelling named = new Spelling(Map.of("output", "doc"), Map.of());
        assertThat(calls(read("{'op':'get','doc':{'value':4},'start':1,'end':2}", named)))
                .containsExactly("ok get {'value' 4}");
    }

    @Test
    void theResultOfACompareAndSetIsIgnoredWhereItMayBeAValue() throws IOException {
        String cas = "'op':'cas','old':0,'new':1,'reply':0";
        assertThat(inTurn(cas).origin().ignoredFields()).containsExactly("reply");
        assertThat(inTurn("'op':'cas','old':4,'new':5,'reply':4 / 'op':'cas','old':4,'new':6,'reply':0")
                        .origin()
                        .ignoredFields())
                .containsExactly("reply");
        assertThat(inTurn(cas.replace("'old':0", "'old':4")).origin().ignoredFields())
                .isEmpty();
    }

    @Test
    void readsThatAreLeftOutAreCountedWithoutTimeoutsAndFailedConnections() throws IOException {
        String outages = "'op':'get','error':'ETIMEDOUT' / 'op':'get','ok':false,'error':'ECONNREFUSED'"
                + " / 'op':'get','status':503 / 'op':'get','unknown':true / 'op':'put','value':1,'error':'full'";
        assertThat(inTurn(outages).origin().readsLeftOut()).isNull();
        assertThat(inTurn(outages + " / 'op':'get','ok':false / 'op':'get','error':'gone' / 'op':'get','error':'gone'")
                        .origin()
                        .readsLeftOut())
                .isEqualTo(new Origin.ReadsLeftOut(3, "gone"));
    }

    @Test
    void ignoredFieldsAreNamedByTheirPaths() throws IOException {
        History history =
                inTurn("'op':'put','seq':1,'none':null,'input':{'key':'p','value':4,'mode':'nx'},'output':{'rev':2}"
                        + " / 'op':'put','key':'p','value':5,'expected':4,'result':'denied'");
        assertThat(history.origin().ignoredFields())
                .containsExactly("seq", "input.mode", "output.rev", "result", "expected");
        assertThat(history.origin().nilIsAbsent()).isTrue();
        assertThat(history.byTime().origin()).isEqualTo(history.origin());
        assertThat(inTurn("'op':'put','key':'p','value':4,'node':'n1'").origin().ignoredFields())
                .isEmpty();
    }

    @Test
    void aTimeToLiveAndALeaseAreKeptWhereTheyAreSet() throws IOException {
        History history = inTurn("'op':'put','value':1,'ttl_ms':50 / 'op':'put','args':{'value':2,'LeaseID':7}"
                + " / 'op':'put','value':3,'ttl':0,'lease':''");
        assertThat(history.extra(0, "ttl")).isEqualTo(50L);
        assertThat(history.extra(2, "lease")).isEqualTo(7L);
        assertThat(history.event(4).extra()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'what':1,'a':['p',4],'t0':1,'t1':2,'state':'leader'}{'what':0,'a':['p'],'r':{'data':4},'t0':3,'t1':4} | a.0 | a.1 | r.data
        what,name,data,seen,t0,t1,state\\n1,p,4,,1,2,leader\\n0,p,,4,3,4,leader | name | data | seen
        """)
    void usersNameTheRest(String text, String key, String value, String output) throws IOException {
        Spelling spelling = new Spelling(
                Map.of(
                        "op", "what", "start", "t0", "end", "t1", "status", "", "key", key, "value", value, "output",
                        output),
                Map.of("0", "get", "1", "put"));
        History history = read(text.translateEscapes(), spelling);
        assertThat(calls(history)).containsExactly("ok put 4", "ok get 4");
        assertThat(history.extra(2, "key")).isEqualTo("p");
        assertThat(history.origin().ignoredFields()).containsExactly("state");
    }

    @Test
    void eventsHaveTheirOwnNamesToo() throws IOException {
        String events = "{:who 1 :type :invoke :f :store :value 4}{:who 1 :type :ok :f :store :value 4}";
        History history = read(events, new Spelling(Map.of("client", "who"), Map.of("store", "write")));
        assertThat(history).isEqualTo(History.of(Event.invoke(1, "write", 4), Event.ok(1, "write", 4)));
        assertThat(history.origin().nilIsAbsent()).isFalse();

        String withArguments =
                "{'client':1,'type':'invoke','op':'put','arg':4}{'client':1,'type':'ok','op':'put','ret':'OK'}"
                        + "{'client':1,'type':'invoke','op':'get'}{'client':1,'type':'ok','op':'get','ret':5}";
        assertThat(calls(read(withArguments, Spelling.USUAL))).containsExactly("ok put 4", "ok get 5");
    }

    @Test
    void aMistypedNameIsRefused() {
        Spelling mistyped = new Spelling(Map.of("unknown", "lost"), Map.of());
        assertThatThrownBy(() -> read("{'op':'put','value':1,'start':1,'end':2,'lots':true}", mistyped))
                .hasMessageContaining("expected some record to have the specified field \"lost\"");
        assertThatThrownBy(() -> new Spelling(Map.of("colour", "c"), Map.of()))
                .hasMessageContaining("one of client, op, key");
        assertThat(Spelling.MEANINGS).allMatch(meaning -> FieldRole.of(meaning) != null);
    }
}
