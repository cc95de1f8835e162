package onsite.systemdesign.conversation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.debrief.Quotes;
import onsite.interviewer.Evidence;
import onsite.interviewer.Observation;
import onsite.rubrics.Turn;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.estimates.Arithmetic;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateReading;
import onsite.systemdesign.estimates.NumberMention;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.SaidNumbers;
import onsite.systemdesign.grading.PredictionComparison;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;

/// Tells a model what to take notes on, and keeps those of its notes whose values the candidate really said.
record DesignListener(DesignSession now) {
    private static final String ESTIMATE = "estimate ";
    private static final String END = "end";
    private static final String PREDICTION = "prediction ";

    /// A calculation may use these without anybody naming them.
    private static final SaidNumbers CONVERSIONS = SaidNumbers.in("24, 60, 3600, 86400, 365, 30, 12, 8, 1000, 1024");

    SequencedMap<String, String> listenFor() {
        SequencedMap<String, String> wanted = listenForAlways();
        predictions().forEach(each -> wanted.put(PREDICTION + each.measure().id(), describe(each)));
        if (now.review().pending().isPresent()) {
            now.review().questions().forEach(question -> wanted.put(question.id(), question.description()));
        }
        return wanted;
    }

    /// The part that's the same for the whole interview.
    SequencedMap<String, String> listenForAlways() {
        var wanted = new LinkedHashMap<String, String>();
        if (!now.isRepair()) {
            now.interview().estimates().forEach(each -> wanted.put(ESTIMATE + each.id(), describe(each)));
            topics().forEach((topic, about) ->
                    wanted.put(topic, about + " Value: what they said, in one short sentence."));
        }
        wanted.put(END, "They want to end the whole interview now, and not only this question. Value: yes.");
        return wanted;
    }

    /// What needs no further note; may be empty.
    String noted() {
        List<String> known = new ArrayList<>();
        if (now.sheet().areEstimatesFrozen()) {
            known.add("every estimate");
        } else {
            now.sheet().heardEstimates().forEach((id, text) -> known.add(ESTIMATE + id + " (" + text + ")"));
        }
        topics().keySet().stream()
                .filter(topic -> wasAsked(topic) || now.isCovered(topic))
                .forEach(known::add);
        return known.isEmpty() ? "" : "Only note a change to these: " + String.join(", ", known) + ".";
    }

    private boolean wasAsked(String topic) {
        return now.askedDives().stream().map(DesignDiscussion::topic).anyMatch(topic::equals)
                || (now.isWrappingUp()
                        && now.invariants().stream().map(Invariant::topic).anyMatch(topic::equals));
    }

    private static String describe(Estimate estimate) {
        return "Their estimate of “%s”. Value: their own numbers as one formula and its result with its unit, such as 20M * 10 / 86400 = 2300/s."
                .formatted(estimate.label());
    }

    private static String describe(DeepDiveQuestion.Prediction prediction) {
        String form = prediction.measure() == DeepDiveQuestion.Measure.BOTTLENECK
                ? "the name of the part in their drawing"
                : "a number with its unit (" + prediction.unit().orElse("none")
                        + "). If they only give a bound or a range, ask for their best guess instead";
        return "Their prediction for this question: %s. Value: %s."
                .formatted(prediction.ask().orElse(prediction.measure().label()), form);
    }

    /// What needs no question if it has come up already.
    private SequencedMap<String, String> topics() {
        var topics = new LinkedHashMap<String, String>();
        topics.put(DesignDiscussion.API, "Their API.");
        topics.put(DesignDiscussion.DATA, "Their tables and keys.");
        String later =
                "Don't bring this up yourself. Only note it if, without being asked, they give a whole answer to: ";
        for (DeepDiveQuestion dive : now.interview().deepDives(now.level())) {
            if (dive.event().isEmpty()) {
                topics.put(DesignDiscussion.topic(dive), later + now.scale().fill(dive.ask()));
            }
        }
        now.interview()
                .notes()
                .invariants()
                .forEach(each -> topics.put(each.topic(), later + now.scale().fill(each.ask())));
        return topics;
    }

    List<DeepDiveQuestion.Prediction> predictions() {
        return now.results().takesPredictions()
                ? now.discussed().orElseThrow().predict().stream()
                        .filter(each -> each.measure() != DeepDiveQuestion.Measure.WORDS)
                        .toList()
                : List.of();
    }

    /// @param message the new one
    List<Observation> observations(Turn turn, String message) {
        List<Observation> found = new ArrayList<>();
        for (Turn.Heard heard : turn.heard()) {
            Evidence evidence = Evidence.of(turn, heard);
            if (heard.about().startsWith(ESTIMATE)) {
                estimate(heard, evidence, message).ifPresent(found::add);
            } else if (heard.about().startsWith(PREDICTION)) {
                prediction(heard, evidence).ifPresent(found::add);
            } else if (topics().containsKey(heard.about())) {
                if (!wasAsked(heard.about())) {
                    found.add(new Observation.Description(heard.about(), heard.value(), evidence));
                }
            } else if (!heard.about().equals(END)) {
                found.add(new Observation.Setting(heard.about(), heard.value(), evidence));
            }
        }
        return found;
    }

    /// The result has to be in the quoted message. A calculation with a number that they never said is left out.
    private Optional<Observation> estimate(Turn.Heard heard, Evidence evidence, String message) {
        if (now.sheet().areEstimatesFrozen()) {
            return Optional.empty();
        }
        Estimate estimate = now.interview().estimates().stream()
                .filter(each -> heard.about().equals(ESTIMATE + each.id()))
                .findFirst()
                .orElseThrow();
        List<String> messages = Stream.concat(
                        now.discussion().messages().stream().map(DesignDiscussion.Message::text), Stream.of(message))
                .toList();
        String quoted = messages.reversed().stream()
                .filter(each -> Quotes.isEvidence(heard.quote(), List.of(each)))
                .findFirst()
                .orElse("");
        List<Quantity> numbers = SaidNumbers.in(heard.value()).values();
        if (numbers.isEmpty() || !SaidNumbers.in(quoted).has(numbers.getLast())) {
            return Optional.empty();
        }
        var said = new SaidNumbers(Stream.concat(
                        messages.stream().flatMap(each -> SaidNumbers.in(each).values().stream()),
                        CONVERSIONS.values().stream())
                .toList());
        List<String> readings = new ArrayList<>();
        if (numbers.stream().allMatch(said::has)) {
            readings.add(heard.value());
        }
        readings.add(EstimateReading.ofProse(quoted, estimate).calculation());
        readings.add(NumberMention.in(heard.value()).getLast().text());
        Quantity result = estimate.inUnit(numbers.getLast());
        return readings.stream()
                .filter(text -> EstimateReading.of(text, estimate, Map.of())
                        .result(Map.of())
                        .filter(it -> CalculationStep.follows(estimate.inUnit(it), result, CalculationStep.ROUNDING))
                        .isPresent())
                .findFirst()
                .map(text -> new Observation.Estimate(estimate.id(), text, evidence));
    }

    private Optional<Observation.Prediction> prediction(Turn.Heard heard, Evidence evidence) {
        String measure = heard.about().substring(PREDICTION.length());
        String dive = now.discussed().orElseThrow().id();
        if (measure.equals(DeepDiveQuestion.Measure.BOTTLENECK.id())) {
            return DiagramShapeExtractor.names(now.drawing()).stream()
                    .filter(name -> name.equalsIgnoreCase(heard.value())
                            || MetricFormat.label(name).equalsIgnoreCase(heard.value()))
                    .findFirst()
                    .map(name -> new Observation.Prediction(dive, measure, name, evidence));
        }
        if (!PredictionComparison.isComparable(heard.value(), measure)) {
            return Optional.empty(); // the interviewer asks again
        }
        return SaidNumbers.in(heard.value()).values().stream().findFirst().map(number -> {
            // "None" and "all of them" are numbers, too.
            boolean wasSaid =
                    SaidNumbers.in(heard.quote()).has(number) || heard.value().matches("0 ?\\D*|100 ?%");
            return new Observation.Prediction(
                    dive, measure, heard.value(), wasSaid ? evidence : Evidence.proposed(evidence.quote()));
        });
    }

    /// Onsite's own words about a model's notes, if the round mustn't simply move on. Otherwise, empty.
    ///
    /// @param isSpoken whether the message came from speech recognition, which may have misheard a number
    Optional<String> reasonToWait(Turn turn, boolean isSpoken) {
        if (turn.heard().stream().anyMatch(heard -> heard.about().equals(END))) {
            return Optional.of("To finish, click “End interview.” Whatever we haven't covered counts as skipped.");
        }
        // The run freezes a prediction, so one that's only a reading of "about a second" has to be shown first.
        String readings = predictions().stream()
                .flatMap(prediction -> turn.heard().stream()
                        .filter(heard -> heard.about()
                                .equals(PREDICTION + prediction.measure().id()))
                        .filter(heard -> needsSayingBack(heard, isSpoken))
                        .map(heard -> "I have %s for “%s.”"
                                .formatted(heard.value(), prediction.measure().label())))
                .collect(Collectors.joining(" "));
        return readings.isEmpty() ? Optional.empty() : Optional.of(readings + " Say yes if I got that right.");
    }

    /// A model may repeat a note when the candidate confirms it.
    private boolean needsSayingBack(Turn.Heard heard, boolean isSpoken) {
        Map<String, String> known = now.observations().predicted(now.discussed().orElseThrow());
        return prediction(heard, Evidence.ENTERED)
                .filter(read -> !read.value().equals(known.get(read.measure())))
                .filter(read -> isSpoken || !read.evidence().counts())
                .isPresent();
    }

    /// Without a model, goes by units and names alone, and only if they leave no doubt.
    List<Observation.Prediction> proposedPredictions(String message) {
        List<Observation.Prediction> found = new ArrayList<>();
        for (DeepDiveQuestion.Prediction prediction : predictions()) {
            List<String> fitting = prediction.measure() == DeepDiveQuestion.Measure.BOTTLENECK
                    ? partsIn(message)
                    : numbersIn(message, prediction.measure());
            if (fitting.size() == 1) {
                found.add(new Observation.Prediction(
                        now.discussed().orElseThrow().id(),
                        prediction.measure().id(),
                        fitting.getFirst(),
                        Evidence.proposed(message)));
            }
        }
        return found;
    }

    private List<String> partsIn(String message) {
        return DiagramShapeExtractor.names(now.drawing()).stream()
                .filter(name -> Quotes.find(name, List.of(message)).isPresent())
                .toList();
    }

    private static List<String> numbersIn(String message, DeepDiveQuestion.Measure measure) {
        try {
            return NumberMention.in(message).stream()
                    .filter(number -> switch (measure) {
                        case ERRORS -> number.text().contains("%");
                        case LATENCY, FRESHNESS -> Arithmetic.isDuration(number.value());
                        case CAPACITY, LOAD, TWICE ->
                            number.value().hasSameDimension(Quantity.of(1).per(Quantity.of(1, Quantity.Time.SECOND)));
                        case BOTTLENECK, WORDS -> false;
                    })
                    .map(NumberMention::text)
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}
