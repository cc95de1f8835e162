package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.MockEventLog.Kind;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MockEventCodecTest {
    private static final SessionId ID = new SessionId("a".repeat(26));
    private static final String LOOP = """
            {'company':'meta','level':'senior','seed':7000000000000,'rounds':[{'phase':'onsite','type':'coding',\
            'name':'Coding','minutes':45,'questions':1,'veto':false,'onlyFor':'staff','also':['behavioral'],\
            'difficulties':['easy','hard'],'lookedFor':['Speed.'],'exercises':[{'type':'coding',\
            'exercise':'problem:two-sum','difficulty':'easy','minutes':35}],'gaps':[]}],'name':'Meta','link':'ID'}""";

    private static String json(String body) {
        return body.replace('\'', '"').replace("ID", ID.text());
    }

    private static Event stored(Kind kind, String body) throws Exception {
        return new Event(ID, 0, kind, new ObjectMapper().readTree(json(body)), Instant.EPOCH);
    }

    private static Optional<MockEvent> read(Kind kind, String body) throws Exception {
        return MockEventCodec.read(stored(kind, body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ROUND      | {'number':1,'type':'coding','name':'Coding','minutes':45,'items':[]}
            ROUND      | {'loop':'ID','number':2,'type':'design','name':'D','minutes':45,'foreseen':0.0,'shared':true,\
            'items':[{'type':'design','exercise':'design:news-feed','minutes':45}]}
            LINK       | {'loop':'ID'}
            BEGUN      | {'number':1,'session':'ID','again':false}
            STAGE      | {'item':0,'stage':2}
            ITEM       | {'item':1}
            ASKED      | {'item':0,'question':0}
            ASKED      | {'item':0,'text':'sorted?','question':1}
            ASKED      | {'item':0,'text':'hm','maybe':[]}
            ASKED      | {'item':0,'text':'I quit','intent':'giving-up'}
            ASKED      | {'item':0,'text':'big?','intent':'question','reply':{'facts':[1000],'correctable':true}}
            ASKED      | {'item':0,'intent':'answer','reply':{'covered':['own'],'model':'m',\
            'spoken':{'move':'probe','topic':{'type':'Criterion','scope':'','id':'result'},'words':'How?','help':0}}}
            WITHDRAWN  | {'item':0,'message':3}
            CONFIRMED  | {'item':0,'upTo':3}
            DISMISSED  | {'item':0,'message':3,'index':1}
            SAID       | {'item':0,'text':'Go on.'}
            HINT       | {'item':0,'hint':0,'given':false}
            APPROACH   | {'item':0,'text':'','time':'','space':''}
            APPROACH   | {'item':0,'text':'cake','time':'n','space':'1','offTopic':true}
            TEST       | {'item':0,'input':'[1]','expected':'1'}
            COMPLEXITY | {'item':0,'time':'n','space':'1'}
            RUN        | {'item':0,'submission':'ID'}
            SUBMITTED  | {'item':0,'submission':'ID'}
            NOTES      | {'item':0,'text':''}
            PAUSED     | {}
            RESUMED    | {'item':0}
            ENDED      | {'item':1}
            ENDED      | {'rules':227}
            PREDICTED  | {'item':0,'guess':'strong-no'}
            PREDICTED  | {'grades':{'b':'yes','a':'no'}}
            GRADED     | {'grades':{'a':'no'},'by':'self'}
            GRADED     | {'grades':{'a':'no'},'by':'interviewer','remark':''}
            OPENED     | {'item':0,'address':'/design/news-feed/1'}
            SCORED     | {'item':0,'points':0,'headline':'It fell.'}
            SCORED     | {'item':0,'points':16,'headline':'It held.','vote':'yes'}
            """)
    void anEventIsWrittenAsItWasRead(Kind kind, String body) throws Exception {
        assertThat(MockEventCodec.body(read(kind, body).orElseThrow())).hasToString(json(body));
    }

    @Test
    void aLoopIsWrittenAsItWasRead() throws Exception {
        InterviewLoopState state =
                InterviewLoopState.of(List.of(stored(Kind.LOOP, LOOP))).orElseThrow();

        assertThat(MockEventCodec.body(InterviewLoopPlan.of(state.loop(), state.company(), state.link())))
                .hasToString(json(LOOP));
    }

    @ParameterizedTest
    @CsvSource({"hard, tough", "two-sum, Two Sum", "45, 5", "link, x", "rounds, x"})
    void oneDamagedValueMakesALoopUnreadable(String right, String wrong) throws Exception {
        assertThat(InterviewLoopState.of(List.of(stored(Kind.LOOP, LOOP.replace(right, wrong)))))
                .isEmpty();
    }

    @Test
    void unusableFieldsHaveDefaults() throws Exception {
        assertThat(read(Kind.HINT, "{'hint':'1','given':[],'new':1}"))
                .contains(new MockEvent.Hint(-1, OptionalInt.empty(), false));
        assertThat(read(Kind.SCORED, "{'item':'2','vote':'maybe'}"))
                .contains(new MockEvent.Scored(2, 0, "", Optional.empty()));
        assertThat(read(Kind.GRADED, "{'grades':{'a':'no','b':7}}"))
                .contains(new MockEvent.Graded(Map.of("a", Grade.NO), "", Optional.empty()));
    }

    @Test
    void anOldRoundLosesOnlyItsUnreadableExercises() throws Exception {
        String body = """
                {'type':'behavioural','name':'Behavioural','minutes':10,'loop':7,'foreseen':2,'items':\
                [null,{'type':'dance'},{'type':'behavioural','exercise':'led-a-project','minutes':10}]}""";

        assertThat(read(Kind.ROUND, body))
                .contains(RoundPlan.single(RoundType.BEHAVIORAL, ExerciseId.of("question:led-a-project"), 10));
    }
}
