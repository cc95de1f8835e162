package onsite.app.study.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.text.Json;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;

/// Serializes a plan as JSON.
public final class PlanJson {
    private PlanJson() {}

    public static ObjectNode of(Plan plan, Optional<ProblemListProgress> list) {
        ObjectNode node = Json.MAPPER.createObjectNode();
        node.put("date", plan.target().date().toString());
        node.put("from", plan.from().toString());
        node.put("company", plan.target().loop().id());
        ArrayNode later = node.putArray("later");
        plan.target()
                .later()
                .forEach(each -> later.addObject()
                        .put("company", each.loop().id())
                        .put("date", each.date().toString()));
        node.put("level", plan.target().level().id());
        node.put("minutesADay", plan.target().time().usual());
        new TreeMap<>(plan.target().time().byDay())
                .forEach((day, minutes) ->
                        node.withObjectProperty("minutesByDay").put(day.name().toLowerCase(Locale.ROOT), minutes));
        node.put("studyDays", plan.days().size());
        node.put("minutes", plan.minutes());
        node.set("planned", Json.MAPPER.valueToTree(plan.planned()));
        list.ifPresent(each -> node.set("list", Json.MAPPER.valueToTree(each)));
        node.set("standing", Json.MAPPER.valueToTree(plan.standing()));
        node.set("gaveWay", Json.MAPPER.valueToTree(plan.gaveWay()));
        ArrayNode days = node.putArray("days");
        plan.days().forEach(day -> days.add(day(day)));
        return node;
    }

    /// @param day empty on a day off
    public static ObjectNode today(Plan plan, LocalDate today, Optional<PlanDay> day) {
        ObjectNode node = Json.MAPPER.createObjectNode();
        node.put("date", today.toString());
        node.put("interview", plan.target().date().toString());
        node.put("off", day.isEmpty());
        day.map(PlanJson::day).ifPresent(node::setAll);
        return node;
    }

    private static ObjectNode day(PlanDay day) {
        ObjectNode node = Json.MAPPER.createObjectNode();
        node.put("date", day.date().toString());
        node.put("phase", day.phase().id());
        node.put("minutes", day.minutes());
        node.put("doneMinutes", day.doneMinutes());
        ArrayNode sessions = node.putArray("sessions");
        day.sessions().forEach(session -> sessions.add(session(session)));
        return node;
    }

    private static ObjectNode session(StudySession session) {
        ObjectNode node = Json.MAPPER.createObjectNode();
        node.put("kind", session.kind().id());
        node.put("round", session.round().id());
        node.put("title", session.title());
        node.put("minutes", session.minutes());
        node.set(
                "items",
                Json.MAPPER.valueToTree(
                        session.items().stream().map(ExerciseId::shortText).toList()));
        node.put("link", session.link().orElse(null));
        session.loop().ifPresent(company -> node.put("loop", company.text()));
        return node;
    }
}
