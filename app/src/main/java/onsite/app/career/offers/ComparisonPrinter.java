package onsite.app.career.offers;

import java.io.PrintStream;
import java.util.List;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.career.offer.Compensation;
import onsite.career.offer.OfferComparison;
import onsite.career.offer.StockOptions;

/// Prints a comparison in 80 columns.
record ComparisonPrinter(OfferComparison comparison, ComparisonSummary summary, PrintStream out) {
    private static final int NAME_WIDTH = 20;
    private static final int YEAR_WIDTH = 9;
    private static final int YEARS_SHOWN = 5;
    private static final int PAYOUT_WIDTH = 22;

    void print() {
        out.println(TextLayout.cut(String.join(" ", summary.headline()), Terminal.WIDTH));
        var renewals = new RenewalQuestions(comparison, summary);
        renewals.outcomes().forEach(this::paragraph);
        for (int offer : renewals.offers()) {
            paragraph(renewals.question(offer)
                    + " Ask the recruiter, and add \"renews: true\" or \"renews: false\" under equity in that file.");
        }
        out.println();
        table();
        paragraph(
                summary.basis(comparison.pays().stream().map(pay -> pay.offer().currency())));
        if (!comparison.isComparable()) {
            paragraph("To rank them, add an exchange rate, such as --rate EUR=1.08.");
        }
        for (Compensation pay : comparison.pays()) {
            String notes = String.join(" ", summary.notes(pay));
            if (!notes.isEmpty()) {
                paragraph(summary.name(pay) + ": " + notes);
            }
        }
        if (summary.isRanked()) {
            comparison.next().ifPresent(this::asks);
        }
        for (Compensation pay : comparison.pays()) {
            pay.offer().options().ifPresent(options -> payouts(pay, options));
        }
    }

    private void paragraph(String text) {
        out.println();
        TextLayout.wrapped(text, Terminal.WIDTH).forEach(out::println);
    }

    private void asks(Compensation less) {
        ComparisonSummary.Advice advice = summary.advice(less);
        paragraph(advice.goal() + ", ask " + summary.name(less) + " " + advice.how() + ":");
        advice.asks().forEach(each -> out.println("  " + TextLayout.padded(each.amount(), 12) + each.where()));
        TextLayout.wrapped(advice.why(), Terminal.WIDTH).forEach(out::println);
    }

    private void payouts(Compensation pay, StockOptions options) {
        var exits = new OptionPayoutTable("", summary.name(pay), pay.offer(), options);
        paragraph("What your options pay if " + exits.name() + " sells for");
        row("", exits.years());
        exits.sales().forEach(sale -> row(sale.price(), sale.amounts()));
        TextLayout.wrapped(exits.assumes(), Terminal.WIDTH).forEach(out::println);
    }

    private void row(String name, List<String> cells) {
        var row = new StringBuilder("  " + TextLayout.padded(name, 12));
        cells.forEach(cell -> row.append(TextLayout.right(cell, PAYOUT_WIDTH)));
        out.println(row);
    }

    private void table() {
        int years = comparison.best().years().size();
        int shown = Math.min(years, YEARS_SHOWN);
        var head = new StringBuilder(" ".repeat(NAME_WIDTH));
        for (int year = 1; year <= shown; year++) {
            head.append(TextLayout.right("Year " + year, YEAR_WIDTH));
        }
        out.println(head.append(TextLayout.right("Average", YEAR_WIDTH + 1)));
        for (Compensation pay : comparison.pays()) {
            var row =
                    new StringBuilder(TextLayout.padded(TextLayout.cut(summary.name(pay), NAME_WIDTH - 1), NAME_WIDTH));
            pay.years().stream()
                    .limit(shown)
                    .forEach(year ->
                            row.append(TextLayout.right(ComparisonSummary.amount(pay, year.total()), YEAR_WIDTH)));
            out.println(row.append(TextLayout.right(ComparisonSummary.amount(pay, pay.average()), YEAR_WIDTH + 1)));
        }
        if (years > shown) {
            out.println("The average covers " + years + " years. --json shows them all.");
        }
    }
}
