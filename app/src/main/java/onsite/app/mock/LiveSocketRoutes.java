package onsite.app.mock;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.websocket.WsConfig;
import io.javalin.websocket.WsContext;
import io.javalin.websocket.WsMessageContext;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import onsite.app.mock.LiveRooms.Side;
import onsite.app.rounds.LoopState;
import onsite.app.rounds.RoundState;
import onsite.app.store.DraftKey;
import onsite.app.store.SessionId;
import onsite.app.web.HttpErrorException;
import onsite.app.web.Routes;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// The WebSocket endpoints of the candidate and the interviewer.
public final class LiveSocketRoutes implements Routes {
    /// WebSocket close codes (RFC 6455 §7.4.1).
    private static final int POLICY_VIOLATION = 1008;

    private static final int TOO_BIG = 1009;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CANDIDATE = "/interview/session/{id}/live";
    private static final String INTERVIEWER = "/interviewer/{id}/live";

    private static final String SESSIONS = "sessions";

    private final MockContext mocks;
    private final LiveRooms rooms;

    public LiveSocketRoutes(MockContext mocks) {
        this.mocks = mocks;
        this.rooms = mocks.live();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.wsBeforeUpgrade(
                CANDIDATE, context -> admit(context, mocks.user(context).sessions(), LiveSocketRoutes::ofRound));
        routes.wsBeforeUpgrade(
                INTERVIEWER,
                context -> admit(context, mocks.interviewer(context).sessions(), LiveSocketRoutes::ofLink));
        routes.ws(CANDIDATE, ws -> {
            serve(ws, Side.CANDIDATE, LiveSocketRoutes::ofRound);
            ws.onMessage(this::typed);
        });
        routes.ws(INTERVIEWER, ws -> {
            serve(ws, Side.INTERVIEWER, LiveSocketRoutes::ofLink);
            ws.onMessage(context -> {
                // An interviewer's page only sends keep-alives.
            });
        });
    }

    /// Rejects an unknown session, and otherwise attaches the candidate's sessions to the connection.
    private static void admit(
            Context context,
            MockSessionService sessions,
            BiFunction<MockSessionService, String, Optional<SessionId>> loopOf) {
        if (loopOf.apply(sessions, context.pathParam("id")).isEmpty()) {
            throw new HttpErrorException(404, "No such session", "There's no interview at this address.");
        }
        context.attribute(SESSIONS, sessions);
    }

    private static MockSessionService sessions(WsContext context) {
        return Objects.requireNonNull(context.<MockSessionService>attribute(SESSIONS));
    }

    private static Optional<SessionId> ofRound(MockSessionService sessions, String id) {
        return SessionId.of(id)
                .flatMap(sessions::round)
                .flatMap(round -> round.plan().loop());
    }

    private static Optional<SessionId> ofLink(MockSessionService sessions, String id) {
        return SessionId.of(id).flatMap(sessions::behind).map(LoopState::id);
    }

    private void serve(WsConfig ws, Side side, BiFunction<MockSessionService, String, Optional<SessionId>> loopOf) {
        ws.onConnect(context -> loopOf.apply(sessions(context), context.pathParam("id"))
                .ifPresent(loop -> rooms.join(
                        loop,
                        side,
                        context.sessionId(),
                        context::send,
                        kept(sessions(context), loop).orElse(null))));
        ws.onClose(context -> loopOf.apply(sessions(context), context.pathParam("id"))
                .ifPresent(loop -> rooms.leave(loop, context.sessionId())));
    }

    /// The latest stored draft of the most recently started round.
    private static Optional<String> kept(MockSessionService sessions, SessionId loop) {
        return sessions.loop(loop)
                .flatMap(sessions::latest)
                .flatMap(round -> sessions.codes(round.id()).stream()
                        .findFirst()
                        .map(draft -> LiveRooms.code(
                                round.plan().number(),
                                ((DraftKey.OfRound) draft.editor()).item(),
                                draft.editor().language().id(),
                                draft.text().source())));
    }

    private void typed(WsMessageContext context) {
        String message = context.message();
        if (message.isEmpty()) {
            return; // only says that it is still there
        }
        JsonNode json;
        try {
            json = Objects.requireNonNull(JSON.readTree(message));
        } catch (JsonProcessingException e) {
            refuse(context, POLICY_VIOLATION, "not JSON");
            return;
        }
        Optional<Language> language = Language.of(json.path("language").asText());
        String text = json.path("text").asText();
        if (!json.path("text").isTextual() || !json.path("item").isInt() || language.isEmpty()) {
            refuse(context, POLICY_VIOLATION, "a message has text, language and item");
        } else if (text.length() > Submission.SOURCE_BYTES_MAX) {
            refuse(context, TOO_BIG, "the text is too long");
        } else {
            int item = json.path("item").intValue();
            SessionId.of(context.pathParam("id"))
                    .flatMap(sessions(context)::round)
                    .map(RoundState::plan)
                    .ifPresent(round -> round.loop()
                            .ifPresent(loop -> rooms.typed(
                                    loop,
                                    LiveRooms.code(
                                            round.number(), item, language.get().id(), text))));
        }
    }

    private static void refuse(WsContext context, int status, String reason) {
        context.closeSession(status, reason);
    }
}
