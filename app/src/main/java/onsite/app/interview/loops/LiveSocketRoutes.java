package onsite.app.interview.loops;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.websocket.WsConfig;
import io.javalin.websocket.WsContext;
import io.javalin.websocket.WsMessageContext;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.interview.mock.RoomPresenceRegistry;
import onsite.app.interview.mock.RoomPresenceRegistry.Side;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.Json;
import onsite.app.platform.web.Routes;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// The WebSocket endpoints of the candidate and the interviewer.
public record LiveSocketRoutes(MockContext mocks) implements Routes {
    /// WebSocket close codes (RFC 6455 §7.4.1).
    private static final int POLICY_VIOLATION = 1008;

    private static final int TOO_BIG = 1009;
    private static final String CANDIDATE = "/interview/session/{id}/live";
    private static final String INTERVIEWER = "/interviewer/{id}/live";

    private static final String SEAT = "seat";

    /// A connection's loop, which is resolved before the upgrade.
    ///
    /// @param round the number of the candidate's round; 0 for the interviewer
    private record Seat(MockSessionService sessions, SessionId loop, int round) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.wsBeforeUpgrade(CANDIDATE, context -> {
            MockSessionService sessions = mocks.user(context).sessions();
            admit(
                    context,
                    id -> sessions.round(id)
                            .map(RoundState::plan)
                            .flatMap(plan -> plan.loop().map(loop -> new Seat(sessions, loop, plan.number()))));
        });
        routes.wsBeforeUpgrade(INTERVIEWER, context -> {
            MockSessionService sessions = mocks.interviewer(context).sessions();
            admit(context, id -> sessions.behind(id).map(loop -> new Seat(sessions, loop.id(), 0)));
        });
        routes.ws(CANDIDATE, ws -> {
            serve(ws, Side.CANDIDATE);
            ws.onMessage(this::typed);
        });
        routes.ws(INTERVIEWER, ws -> {
            serve(ws, Side.INTERVIEWER);
            ws.onMessage(context -> {
                // An interviewer's page only sends keep-alives.
            });
        });
    }

    private static void admit(Context context, Function<SessionId, Optional<Seat>> find) {
        Seat seat = SessionId.of(context.pathParam("id"))
                .flatMap(find)
                .orElseThrow(() -> Refusals.notFound("No such session", "There's no interview at this address."));
        context.attribute(SEAT, seat);
    }

    private static Seat seat(WsContext context) {
        return Objects.requireNonNull(context.<Seat>attribute(SEAT));
    }

    private void serve(WsConfig ws, Side side) {
        ws.onConnect(context -> {
            Seat seat = seat(context);
            String code = kept(seat.sessions(), seat.loop()).orElse(null);
            mocks.live().join(seat.loop(), side, context.sessionId(), context::send, code);
        });
        ws.onClose(context -> mocks.live().leave(seat(context).loop(), context.sessionId()));
    }

    /// The latest stored draft of the most recently started round.
    private static Optional<String> kept(MockSessionService sessions, SessionId loop) {
        return sessions.loop(loop)
                .flatMap(sessions::latest)
                .flatMap(round -> sessions.codes(round.id()).stream()
                        .findFirst()
                        .map(draft -> RoomPresenceRegistry.code(
                                round.plan().number(),
                                ((DraftKey.OfRound) draft.editor()).item(),
                                draft.language().id(),
                                draft.text().source())));
    }

    private void typed(WsMessageContext context) {
        String message = context.message();
        if (message.isEmpty()) {
            return; // only says that it is still there
        }
        JsonNode json;
        try {
            json = Objects.requireNonNull(Json.MAPPER.readTree(message));
        } catch (JsonProcessingException e) {
            context.closeSession(POLICY_VIOLATION, "not JSON");
            return;
        }
        Optional<Language> language = Language.of(json.path("language").asText());
        String text = json.path("text").asText();
        if (!json.path("text").isTextual() || !json.path("item").isInt() || language.isEmpty()) {
            context.closeSession(POLICY_VIOLATION, "a message has text, language and item");
        } else if (text.length() > Submission.SOURCE_BYTES_MAX) {
            context.closeSession(TOO_BIG, "the text is too long");
        } else {
            int item = json.path("item").intValue();
            Seat seat = seat(context);
            mocks.live()
                    .typed(
                            seat.loop(),
                            RoomPresenceRegistry.code(
                                    seat.round(), item, language.get().id(), text));
        }
    }
}
