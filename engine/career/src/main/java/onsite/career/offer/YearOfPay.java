package onsite.career.offer;

/// An offer's compensation in one year.
///
/// @param year 1 is the first
/// @param cash base, bonus and sign-on
/// @param equity stock that vests, without options
/// @param benefits what you don't have to pay yourself
public record YearOfPay(int year, Money cash, Money equity, Money benefits) {
    public Money total() {
        return cash.plus(equity).plus(benefits);
    }
}
