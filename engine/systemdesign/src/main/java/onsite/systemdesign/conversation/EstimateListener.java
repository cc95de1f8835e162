package onsite.systemdesign.conversation;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Evidence;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateCompletion;
import onsite.systemdesign.estimates.EstimateFit;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.EstimateReading;
import onsite.systemdesign.estimates.EstimateReasoning;
import onsite.systemdesign.estimates.Figure;
import onsite.systemdesign.estimates.NumberMention;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.SpokenMath;
import onsite.systemdesign.estimates.UnitCalculator;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Proposes the estimates in a message, and says how it read them. It goes by units and words, and never by
/// which reading would be right.
public record EstimateListener(DesignSession now) {

    private static final String READ_BACK = "I have %s for “%s.”";

    private static final Set<DialogueAct> WANTS_HELP =
            Set.of(DialogueAct.ASK_HINT, DialogueAct.STUCK, DialogueAct.ASK_SOLUTION);
    private static final Pattern RELABELS =
            Pattern.compile("(?i)\\b(?:that(?:.?s| is| was) (?:only|just|for|my|the)|i meant)\\b");
    private static final Pattern BARE_NUMBER =
            Pattern.compile("(?i)(?:about|around|roughly|maybe|so|i.d say|[ ~,]){0,6}\\d[\\d,.]*k?(?: at peak)?\\.?");
    private static final Pattern PER_DAY = Pattern.compile("86,?400|100,?000|100[kK]|3,?600|/s");

    /// Without a calculation or a name, a smaller size is that of a record.
    private static final double TOTAL_BYTES_MIN = 1e9;

    private static final double ROUNDED = 1.1;

    /// @param estimates empty if the reply asks what the candidate meant
    public record Heard(Reply reply, List<Observation.Estimate> estimates) {
        Heard quoting(String message) {
            return new Heard(
                    reply,
                    estimates.stream()
                            .map(each ->
                                    new Observation.Estimate(each.id(), each.calculation(), Evidence.proposed(message)))
                            .toList());
        }
    }

    /// Empty if the message has no estimate, or comes too late.
    public Optional<Heard> hear(CandidateMessage message) {
        if (now.isRepair() || now.sheet().areEstimatesFrozen() || WANTS_HELP.contains(message.act())) {
            return Optional.empty();
        }
        Optional<Heard> heard = listen(message).map(it -> it.quoting(message.text()));
        boolean isExpected = now.step() == DesignPhase.ESTIMATE
                || now.transcript().all().latest().topic() instanceof Topic.Estimate;
        // Elsewhere, most numbers are about something else.
        return isExpected ? heard : heard.filter(this::isNewEstimate);
    }

    private boolean isNewEstimate(Heard heard) {
        return heard.estimates().stream()
                .filter(each ->
                        now.sheet().heardEstimates().getOrDefault(each.id(), "").isBlank())
                .anyMatch(each -> NumberMention.in(each.calculation()).size() > 1 || isNamed(each));
    }

    private boolean isNamed(Observation.Estimate heard) {
        return now.sheet().missingEstimates().stream()
                .anyMatch(each -> each.id().equals(heard.id())
                        && each.timesNamedIn(heard.evidence().quote()) > 0);
    }

    private static Observation.Estimate proposed(String id, String calculation) {
        return new Observation.Estimate(id, calculation, Evidence.proposed(""));
    }

    private Optional<Heard> listen(CandidateMessage message) {
        boolean asks = message.act() == DialogueAct.QUESTION;
        try {
            Optional<Heard> clarified =
                    asks ? Optional.empty() : settle(message.text()).or(() -> relabel(message.text()));
            return clarified.or(() -> read(message.text(), asks));
        } catch (IllegalArgumentException e) {
            return Optional.of(new Heard(Reply.of(Move.ANSWER, "I can't follow that. " + e.getMessage()), List.of()));
        }
    }

    private Optional<Heard> read(String message, boolean asks) {
        List<NumberMention> mentions = NumberMention.in(message);
        if (mentions.isEmpty()
                || (asks && EstimateReasoning.results(message).stream().noneMatch(Figure::isCalculated))) {
            return Optional.empty();
        }
        String earlier = latest().reasoning();
        String text = buildsOn(earlier, mentions.getFirst()) ? earlier + "\nSo " + message : message;
        Set<Estimate> meant = new LinkedHashSet<>();
        for (Figure figure : answersIn(text)) {
            List<Estimate> possible = estimatesFor(figure, text);
            if (possible.size() > 1) {
                String labels =
                        possible.stream().map(each -> "“" + each.label() + "”").collect(Collectors.joining(" or "));
                String question = "Is %s your number for %s?".formatted(figure.value(), labels);
                return Optional.of(new Heard(reply(new Topic.Estimate(List.of(), text, true), question), List.of()));
            }
            meant.addAll(possible);
        }
        return meant.isEmpty() ? Optional.empty() : Optional.of(file(text, List.copyOf(meant)));
    }

    /// The figures that could answer any of the estimates.
    private List<Figure> answersIn(String text) {
        List<Figure> figures = EstimateReasoning.figures(text, List.of());
        List<Figure> answers = now.interview().estimates().stream()
                .flatMap(each -> new EstimateCompletion(each, figures).answers().stream())
                .distinct()
                .toList();
        return answers.stream().filter(each -> !each.feedsAny(answers)).toList();
    }

    /// Handles a message that picks a result from words that were unclear, even several messages ago.
    private Optional<Heard> settle(String message) {
        return topics().filter(Topic.Estimate::unclear)
                .flatMap(topic -> settle(topic.reasoning(), message).stream())
                .findFirst();
    }

    private Optional<Heard> settle(String unclear, String message) {
        List<Estimate> named = named(now.interview().estimates(), message);
        for (Estimate estimate : named.isEmpty() ? now.interview().estimates() : named) {
            boolean isOpen =
                    written(estimate).isBlank() || (latest().unclear() && unclear.equals(latest().reasoning()));
            Optional<Figure> picked = EstimateFollowUp.picked(unclear, estimate, message)
                    .filter(figure ->
                            named.size() == 1 || estimatesFor(figure, unclear).equals(List.of(estimate)));
            if (isOpen && picked.isPresent()) {
                String words = READ_BACK.formatted(estimate.words(picked.get().value()), estimate.label());
                String reasoning = unclear + "\nSo " + picked.get().text();
                return Optional.of(new Heard(
                        next(List.of(estimate), reasoning).after(words),
                        List.of(proposed(estimate.id(), picked.get().calculation()))));
            }
        }
        return Optional.empty();
    }

    /// Handles a message that only says which estimate the previous one was.
    private Optional<Heard> relabel(String message) {
        String text = latest().unclear() || RELABELS.matcher(message).find() ? latest().reasoning() : "";
        List<Estimate> named = named(fitting(EstimateReasoning.results(text)), message);
        if (named.size() != 1) {
            return Optional.empty();
        }
        boolean repeatsLabel = NumberMention.in(message).stream()
                .allMatch(each -> SpokenMath.inSigns(named.getFirst().label()).contains(each.text()));
        return repeatsLabel ? Optional.of(move(text, named.getFirst())) : Optional.empty();
    }

    /// Files the words under one estimate, and clears the field that they went to by mistake.
    private Heard move(String text, Estimate to) {
        Heard heard = file(text, List.of(to));
        String calculation = EstimateReading.ofProse(text, to).calculation();
        Optional<Estimate> from = now.interview().estimates().stream()
                .filter(each -> !each.equals(to)
                        && !calculation.isEmpty()
                        && written(each).equals(calculation))
                .findFirst();
        if (from.isEmpty()) {
            return heard;
        }
        String words = "Okay, I moved it to “%s.” What do you get for “%s”?"
                .formatted(to.label(), from.get().label());
        return new Heard(
                reply(new Topic.Estimate(List.of(from.get().id()), text, false), words),
                List.of(proposed(from.get().id(), ""), proposed(to.id(), calculation)));
    }

    /// What the interviewer has said about estimates, newest first.
    private Stream<Topic.Estimate> topics() {
        return now.lines().reversed().stream()
                .map(Line::topic)
                .filter(Topic.Estimate.class::isInstance)
                .map(Topic.Estimate.class::cast);
    }

    /// The topic of the latest reply to the candidate's reasoning.
    private Topic.Estimate latest() {
        return topics().filter(topic -> !topic.reasoning().isEmpty())
                .findFirst()
                .orElse(new Topic.Estimate(List.of(), "", false));
    }

    /// The ids of the estimates that the interviewer is waiting for.
    private List<String> wanted() {
        return topics().findFirst().map(Topic.Estimate::wanted).orElse(List.of());
    }

    private static Reply reply(Topic.Estimate topic, String words) {
        return Reply.about(Move.ANSWER, topic, words);
    }

    private static boolean buildsOn(String earlier, NumberMention first) {
        Quantity value = UnitCalculator.calculate(first.text(), Map.of());
        return EstimateReasoning.results(earlier).stream()
                .anyMatch(each -> !first.operator().isEmpty() || CalculationStep.follows(each.value(), value, ROUNDED));
    }

    private List<Estimate> fitting(List<Figure> figures) {
        return now.interview().estimates().stream()
                .filter(each -> figures.stream().anyMatch(new EstimateFit(each, figures)::fits))
                .toList();
    }

    private List<Estimate> estimatesFor(Figure figure, String text) {
        Quantity value = figure.value();
        List<Estimate> fitting = fitting(List.of(figure));
        boolean mayBeRate = PER_DAY.matcher(figure.calculation()).find()
                || BARE_NUMBER.matcher(SpokenMath.inSigns(text)).matches()
                || (figure.isCalculated() && text.contains("peak"));
        if (value.isNumber() && !mayBeRate) {
            return named(
                    fitting.stream()
                            .filter(each -> each.one().isNumber()
                                    || (figure.isCalculated() && each.one().bytes() == 1))
                            .toList(),
                    figure.label());
        }
        for (String words : List.of(figure.mention().label(), figure.label())) {
            List<Estimate> named = named(fitting, words);
            if (!named.isEmpty()) {
                return named;
            }
        }
        // A number in passing mustn't replace earlier work.
        if (!figure.isCalculated()) {
            boolean isRecordSize = value.bytes() == 1 && value.times().isEmpty() && value.value() < TOTAL_BYTES_MIN;
            fitting = fitting.stream()
                    .filter(each -> !isRecordSize && !hasCalculation(each))
                    .toList();
        }
        Optional<List<Estimate>> asked = fitting.stream()
                .filter(each -> wanted().contains(each.id()))
                .findFirst()
                .filter(each -> each.one().bytes() == value.bytes())
                .map(List::of);
        if (value.bytes() == 0) {
            // The interviewer has asked for the load. Once it's there, new math may be about another rate.
            List<Estimate> load = fitting.stream().filter(Estimate::load).toList();
            boolean isFresh = load.stream()
                    .anyMatch(each ->
                            hasCalculation(each) && !figure.calculation().startsWith(written(each)));
            if (asked.isPresent() && (isFresh || load.isEmpty())) {
                return asked.get();
            }
            return isFresh
                    ? fitting.stream()
                            .filter(each -> each.load() || isMissingRate(each))
                            .toList()
                    : load;
        }
        List<Estimate> named = named(fitting, text);
        return named.isEmpty() ? asked.orElse(fitting) : named;
    }

    private boolean isMissingRate(Estimate estimate) {
        return estimate.unit().equals("/s")
                && now.interview().counts(estimate)
                && written(estimate).isBlank();
    }

    private boolean hasCalculation(Estimate estimate) {
        return NumberMention.in(written(estimate)).size() > 1;
    }

    private String written(Estimate estimate) {
        return now.sheet().heardEstimates().getOrDefault(estimate.id(), "");
    }

    /// Those that share the most words with the text; empty if none shares any.
    private static List<Estimate> named(List<Estimate> estimates, String text) {
        long most = estimates.stream()
                .mapToLong(each -> each.timesNamedIn(text))
                .max()
                .orElse(0);
        return estimates.stream()
                .filter(each -> most > 0 && each.timesNamedIn(text) == most)
                .toList();
    }

    private Heard file(String text, List<Estimate> estimates) {
        List<Observation.Estimate> filed = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        for (Estimate estimate : estimates) {
            EstimateReading reading = EstimateReading.ofProse(text, estimate);
            CalculationStep last = reading.steps(Map.of()).getLast();
            if (last.result().isEmpty()) {
                sentences.add(last.trouble());
                if (reading.lacksResult()) {
                    lacking.add(estimate.id());
                }
                continue;
            }
            Quantity result = estimate.inUnit(last.result().get());
            Optional<Quantity> kept = summedUp(estimate, reading, result);
            filed.add(proposed(estimate.id(), kept.isPresent() ? written(estimate) : reading.calculation()));
            sentences.add(READ_BACK.formatted(kept.orElse(result), estimate.label()));
        }
        String words = String.join(" ", sentences);
        if (filed.size() == estimates.size()) {
            return new Heard(next(estimates, text).after(words), filed);
        }
        // A question that names no estimate leaves the earlier one open.
        List<String> wanted = filed.isEmpty() && lacking.isEmpty() ? wanted() : lacking;
        return new Heard(reply(new Topic.Estimate(wanted, text, true), words), filed);
    }

    /// The result in the field, if the candidate only repeats it. Its calculation then stays.
    private Optional<Quantity> summedUp(Estimate estimate, EstimateReading reading, Quantity result) {
        if (!hasCalculation(estimate) || NumberMention.in(reading.calculation()).size() > 1) {
            return Optional.empty();
        }
        return EstimateGrader.ofTexts(
                        now.interview(),
                        now.scale(),
                        EstimateReading.calculations(
                                now.interview(), now.sheet().heardEstimates()))
                .stream()
                .filter(grade -> grade.estimate().equals(estimate))
                .flatMap(grade -> grade.written().stream())
                .filter(written -> CalculationStep.follows(written, result, CalculationStep.ROUNDING))
                .findFirst();
    }

    /// Asks for the next estimate that counts.
    private Reply next(List<Estimate> filed, String reasoning) {
        return now.interview().estimates().stream()
                .filter(each -> each.load() || now.interview().counts(each))
                .filter(each -> !filed.contains(each) && written(each).isBlank())
                .findFirst()
                .map(each -> reply(
                        new Topic.Estimate(List.of(each.id()), reasoning, false),
                        "I still need “%s.”".formatted(each.label())))
                .orElse(reply(new Topic.Estimate(List.of(), reasoning, false), "Is that right?"));
    }
}
