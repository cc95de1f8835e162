package onsite.career.negotiation;

import java.util.Optional;
import java.util.stream.Stream;
import onsite.career.offer.Money;
import onsite.exercise.KebabCaseEnum;

/// Something that the candidate says.
///
/// @param amount what the candidate asks for or claims to have; zero for other moves
/// @param top the upper end if the candidate names a range; otherwise the amount
public record NegotiationMove(Kind kind, Money amount, Money top) {
    public NegotiationMove(Kind kind, Money amount) {
        this(kind, amount, amount);
    }

    public enum Kind implements KebabCaseEnum {
        SIGN,
        WRITING,
        RANGE,
        TIME,
        DATA,
        RIVAL,
        /// Says that the offer is below the candidate's current pay.
        CURRENT,
        /// Claims another offer that doesn't exist.
        BLUFF,
        BEST,
        BASE,
        STOCK,
        SIGN_ON,
        REMOTE,
        RELOCATION,
        VACATION,
        EDUCATION,
        /// Turns the offer down.
        WALK;

        public Optional<Perk> perk() {
            return Stream.of(Perk.values()).filter(perk -> perk.kind() == this).findFirst();
        }

        public boolean hasAmount() {
            return this == BLUFF || part().isPresent();
        }

        /// The pay component that this kind of move asks for.
        public Optional<PayComponent> part() {
            return switch (this) {
                case BASE -> Optional.of(PayComponent.BASE);
                case STOCK -> Optional.of(PayComponent.STOCK);
                case SIGN_ON -> Optional.of(PayComponent.SIGN_ON);
                default -> Optional.empty();
            };
        }
    }

    public static NegotiationMove of(Kind kind) {
        return new NegotiationMove(kind, Money.ZERO);
    }

    static NegotiationMove ask(PayComponent part, Money amount) {
        return new NegotiationMove(Kind.valueOf(part.name()), amount);
    }
}
