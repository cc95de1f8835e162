package onsite.kattis;

import java.util.ArrayList;
import java.util.List;

/// Collects the sample outputs that validation must accept: a `.out`, or a `.ans` that is shown unchanged (2025-09,
/// Samples, Validation; the draft says the same).
record SampleOutputCollector(PackageFolder tree, PackageDiagnostics findings) {
    List<KattisPackage.OutputSample> read(TestTreeNode.Group all) throws UnusablePackageException {
        var outputs = new ArrayList<KattisPackage.OutputSample>();
        for (KattisTestCase test : all.tests().filter(KattisTestCase::sample).toList()) {
            String base = "data/" + test.name();
            boolean replaced = tree.has(base + ".ans.statement");
            if (tree.has(base + ".out")) {
                outputs.add(new KattisPackage.OutputSample(test, tree.file(base + ".out"), true));
                if (replaced) {
                    findings.fault(base + ".out", 0, "the output shown is also in .ans.statement: keep one");
                }
            } else if (!replaced) {
                outputs.add(new KattisPackage.OutputSample(test, test.answer(), true));
            }
        }
        return outputs;
    }
}
