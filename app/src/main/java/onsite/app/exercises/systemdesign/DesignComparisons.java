package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.exercises.systemdesign.DesignDebrief.Compared;
import onsite.debrief.Quotes;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;

/// Puts the candidate's answers in a design interview beside strong ones.
record DesignComparisons(DesignSession over) {

    private static final String UNKNOWN =
            "Onsite noted nothing for this. If you did cover it, you'll find it in the conversation below.";

    List<Compared> all() {
        DesignInterview interview = over.interview();
        List<Compared> all = new ArrayList<>();

        // A model moves between subjects freely, so Onsite can't tell which messages belong to one.
        boolean wasLed = over.responses().hasSpoken();
        var drawn = new DrawingAnnotations(over.drawing());
        all.add(new Compared("API", said(DesignDiscussion.API, drawn.aboutApi()), interview.api(), UNKNOWN));
        all.add(new Compared(
                "Tables and keys", said(DesignDiscussion.DATA, drawn.aboutData()), interview.data(), UNKNOWN));
        for (DeepDiveQuestion dive : interview.deepDives(over.level())) {
            Optional<DeepDiveQuestion> asked = over.askedDives().stream()
                    .filter(each -> each.id().equals(dive.id()))
                    .findFirst();
            asked.or(() -> Optional.of(dive).filter(it -> it.event().isEmpty()))
                    .ifPresent(it -> all.add(new Compared(
                            over.scale().fill(it.ask()),
                            wasLed ? "" : over.answer(it),
                            List.of(it.strong()),
                            asked.isPresent() || wasLed ? UNKNOWN : "You didn't get to this question.")));
        }
        all.add(new Compared("What did you give up?", over.tradeOffs(), interview.tradeOffs(), UNKNOWN));
        all.removeIf(each -> each.strong().isEmpty());
        return all;
    }

    /// The topic's field, and the messages that an older interview noted for it. Labels on the drawing only
    /// stand in if there's nothing else.
    private String said(String topic, String drawn) {
        List<String> quotes = new ArrayList<>();
        over.observations()
                .description(topic)
                .ifPresent(noted -> quotes.add(noted.evidence().quote()));

        Stream<String> messages = over.discussion().messages().stream()
                .filter(message -> message.noticed().contains(topic)
                        || quotes.stream()
                                .anyMatch(quote -> Quotes.find(quote, List.of(message.text()))
                                        .isPresent()))
                .map(DesignDiscussion.Message::text);
        String said = Stream.concat(Stream.of(over.written(topic)), messages)
                .filter(text -> !text.isBlank())
                .collect(Collectors.joining("\n\n"));
        return said.isEmpty() && !drawn.isBlank() ? "On your drawing:\n" + drawn.strip() : said;
    }
}
