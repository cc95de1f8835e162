package onsite.app.platform.html;

import io.javalin.http.Context;
import java.util.Optional;
import onsite.exercise.ExerciseId;

/// Offers the tutor on a page.
///
/// @param topic an exercise or a lesson
public record TutorLink(ExerciseId topic) {
    public static final String PATH = "/tutor/";

    private static final String ATTRIBUTE = TutorLink.class.getName();

    public String address() {
        return PATH + topic.shortText();
    }

    public void showOn(Context context) {
        context.attribute(ATTRIBUTE, this);
    }

    public static Optional<TutorLink> of(Context context) {
        return Optional.ofNullable(context.attribute(ATTRIBUTE));
    }
}
