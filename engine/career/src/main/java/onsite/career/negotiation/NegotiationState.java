package onsite.career.negotiation;

import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import onsite.career.negotiation.NegotiationMove.Kind;

/// The state of a negotiation between two moves.
///
/// @param table the current offer
/// @param day 0 is the Monday on which the offer came; weekends don't count
/// @param deadline the last day on which the candidate can sign
/// @param patience how many more requests can be refused before the offer is final
/// @param timeAsked how often the candidate asked for more time
/// @param used the moves already played
/// @param agreed components for which the candidate named a number and got it
/// @param refused components that the recruiter won't raise further
public record NegotiationState(
        OfferTerms table,
        int day,
        int deadline,
        int patience,
        int timeAsked,
        Set<Kind> used,
        Set<PayComponent> agreed,
        Set<PayComponent> refused,
        End end) {

    public enum End {
        OPEN,
        SIGNED,
        /// The candidate turned the offer down.
        WALKED,
        /// The company withdrew its offer.
        WITHDRAWN
    }

    static final int FRIDAY = 4;

    static NegotiationState first(NegotiationSetup setup) {
        return new NegotiationState(
                setup.opening(),
                0,
                FRIDAY,
                setup.recruiter().temper().patience(),
                0,
                Set.of(),
                Set.of(),
                Set.of(),
                End.OPEN);
    }

    public boolean isOpen() {
        return end == End.OPEN;
    }

    public boolean isFinal() {
        return patience == 0;
    }

    public boolean isLastDay() {
        return day == deadline;
    }

    public static String dayName(int day) {
        return DayOfWeek.of(day % 5 + 1).getDisplayName(TextStyle.FULL, Locale.US);
    }

    /// Such as `Friday`, or `next Tuesday`.
    public String until(int then) {
        return (then / 5 > day / 5 ? "next " : "") + dayName(then);
    }

    NegotiationState offers(OfferTerms terms) {
        return new NegotiationState(terms, day, deadline, patience, timeAsked, used, agreed, refused, end);
    }

    NegotiationState tomorrow() {
        return new NegotiationState(table, day + 1, deadline, patience, timeAsked, used, agreed, refused, end);
    }

    NegotiationState extended(int days) {
        return new NegotiationState(table, day, deadline + days, patience, timeAsked, used, agreed, refused, end);
    }

    NegotiationState lessPatient(int by) {
        return new NegotiationState(
                table, day, deadline, Math.max(0, patience - by), timeAsked, used, agreed, refused, end);
    }

    NegotiationState askedForTime() {
        return new NegotiationState(table, day, deadline, patience, timeAsked + 1, used, agreed, refused, end);
    }

    NegotiationState after(Kind kind) {
        return new NegotiationState(
                table, day, deadline, patience, timeAsked, and(used, kind, Kind.class), agreed, refused, end);
    }

    NegotiationState agreedOn(PayComponent part) {
        return new NegotiationState(
                table, day, deadline, patience, timeAsked, used, and(agreed, part, PayComponent.class), refused, end);
    }

    NegotiationState refusing(PayComponent part) {
        return new NegotiationState(
                table, day, deadline, patience, timeAsked, used, agreed, and(refused, part, PayComponent.class), end);
    }

    NegotiationState ended(End how) {
        return new NegotiationState(table, day, deadline, patience, timeAsked, used, agreed, refused, how);
    }

    private static <T extends Enum<T>> Set<T> and(Set<T> set, T one, Class<T> type) {
        EnumSet<T> more = EnumSet.noneOf(type);
        more.addAll(set);
        more.add(one);
        return Set.copyOf(more);
    }
}
