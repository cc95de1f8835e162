package onsite.app.offers;

import java.io.PrintStream;
import java.util.List;
import onsite.app.terminal.Terminal;
import onsite.app.text.Text;
import onsite.career.offer.Comparison;
import onsite.career.offer.Pay;
import onsite.career.offer.StockOptions;

/// Prints a comparison in 80 columns.
final class ComparisonText {
    private static final int NAME_WIDTH = 20;
    private static final int YEAR_WIDTH = 9;
    private static final int YEARS_SHOWN = 5;
    private static final int PAYOUT_WIDTH = 22;

    private final Comparison comparison;
    private final Findings findings;
    private final PrintStream out;

    ComparisonText(Comparison comparison, PrintStream out) {
        this.comparison = comparison;
        this.findings = new Findings(comparison);
        this.out = out;
    }

    void print() {
        out.println(Text.cut(String.join(" ", findings.headline()), Terminal.WIDTH));
        out.println();
        table();
        paragraph(
                findings.basis(comparison.pays().stream().map(pay -> pay.offer().currency())));
        if (!comparison.isComparable()) {
            paragraph("To rank them, add an exchange rate, such as --rate EUR=1.08.");
        }
        for (Pay pay : comparison.pays()) {
            String notes = String.join(" ", findings.notes(pay));
            if (!notes.isEmpty()) {
                paragraph(findings.name(pay) + ": " + notes);
            }
        }
        comparison.next().filter(_ -> comparison.isComparable()).ifPresent(this::asks);
        for (Pay pay : comparison.pays()) {
            pay.offer().options().ifPresent(options -> payouts(pay, options));
        }
    }

    private void paragraph(String text) {
        out.println();
        Text.wrapped(text, Terminal.WIDTH).forEach(out::println);
    }

    private void asks(Pay less) {
        Findings.Advice advice = findings.advice(less);
        paragraph(advice.goal() + ", ask " + findings.name(less) + " " + advice.how() + ":");
        advice.asks().forEach(each -> out.println("  " + Text.padded(each.amount(), 12) + each.where()));
        Text.wrapped(advice.why(), Terminal.WIDTH).forEach(out::println);
    }

    private void payouts(Pay pay, StockOptions options) {
        OffersView.Exits exits = Payouts.of("", findings.name(pay), pay.offer(), options);
        paragraph("What your options pay if " + exits.name() + " sells for");
        row("", exits.years());
        exits.sales().forEach(sale -> row(sale.price(), sale.amounts()));
        Text.wrapped(exits.assumes(), Terminal.WIDTH).forEach(out::println);
    }

    private void row(String name, List<String> cells) {
        var row = new StringBuilder("  " + Text.padded(name, 12));
        cells.forEach(cell -> row.append(Text.right(cell, PAYOUT_WIDTH)));
        out.println(row);
    }

    private void table() {
        int years = comparison.best().years().size();
        int shown = Math.min(years, YEARS_SHOWN);
        var head = new StringBuilder(" ".repeat(NAME_WIDTH));
        for (int year = 1; year <= shown; year++) {
            head.append(Text.right("Year " + year, YEAR_WIDTH));
        }
        out.println(head.append(Text.right("Average", YEAR_WIDTH + 1)));
        for (Pay pay : comparison.pays()) {
            var row = new StringBuilder(Text.padded(Text.cut(findings.name(pay), NAME_WIDTH - 1), NAME_WIDTH));
            pay.years().stream()
                    .limit(shown)
                    .forEach(year -> row.append(Text.right(Findings.amount(pay, year.total()), YEAR_WIDTH)));
            out.println(row.append(Text.right(Findings.amount(pay, pay.average()), YEAR_WIDTH + 1)));
        }
        if (years > shown) {
            out.println("The average covers " + years + " years. --json shows them all.");
        }
    }
}
