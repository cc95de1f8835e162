package onsite.app.platform.modelclient;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.Optional;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.web.FormParams;

/// The model's place in one conversation of one person, for the routes and the page of its room.
///
/// @param subject what its requests count toward, such as `round/ID`
/// @param conversation unique among the person's
public record InterviewerSeat(ModelAccess access, String subject, String conversation) {

    /// Stands for the model's name if an app holds the interview.
    public static final String APP = "your assistant";

    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private InterviewerTurns.Key key() {
        return new InterviewerTurns.Key(access.person(), conversation);
    }

    /// Returns at once.
    ///
    /// @return false if the person has no model that may interview
    public boolean takeTurn(InterviewerTurns.Room room) {
        Optional<LanguageModelClient> model = access.interviewer(subject);
        model.ifPresent(it -> access.models().turns().start(key(), it, room));
        return model.isPresent();
    }

    public boolean isSpeaking() {
        return access.models().turns().progress(key()).isPresent();
    }

    /// Answers the page's request for the words that are arriving, which has the field `seen`: the [Progress#version]
    /// that it has. It gets the next [Progress] as JSON, or 204 once the turn is over.
    ///
    /// @return false if it's another request
    public boolean stream(Context context) {
        String seen = FormParams.field(context, "seen");
        if (!seen.matches("-?\\d{1,9}")) {
            return false;
        }
        access.models()
                .turns()
                .await(key(), Integer.parseInt(seen), WAIT_MAX)
                .ifPresentOrElse(
                        progress -> context.contentType("application/json").result(RecordJson.write(progress)),
                        () -> context.status(HttpStatus.NO_CONTENT));
        return true;
    }
}
