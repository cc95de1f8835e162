package onsite.simulation.run;

import java.util.random.RandomGenerator;

/// Samples keys from a Zipf distribution: the key of rank k has a probability proportional to 1/k^skew.
///
/// Uses Walker's alias method, in Vose's version: each column of equal width belongs to one key, and its upper part to
/// another one. So a sample takes constant time.
final class ZipfSampler {
    private final double[] ownPart;
    private final int[] alias;

    ZipfSampler(int keys, double skew) {
        ownPart = new double[keys];
        alias = new int[keys];
        double sum = 0;
        for (int i = 0; i < keys; i++) {
            ownPart[i] = StrictMath.pow(i + 1.0, -skew);
            sum += ownPart[i];
        }
        // Small columns from the left, large ones from the right.
        int[] order = new int[keys];
        int small = 0;
        int large = keys;
        for (int i = 0; i < keys; i++) {
            ownPart[i] *= keys / sum;
            alias[i] = i;
            if (ownPart[i] < 1) {
                order[small++] = i;
            } else {
                order[--large] = i;
            }
        }
        while (small > 0 && large < keys) {
            int less = order[--small];
            int more = order[large];
            alias[less] = more;
            ownPart[more] -= 1 - ownPart[less];
            if (ownPart[more] < 1) {
                large++;
                order[small++] = more;
            }
        }
    }

    int draw(RandomGenerator random) {
        double place = random.nextDouble() * alias.length;
        int column = (int) place;
        return place - column < ownPart[column] ? column : alias[column];
    }
}
