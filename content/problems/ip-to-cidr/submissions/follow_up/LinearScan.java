// Follow-up: adds one address at a time, and merges equal blocks.
class Solution {
    List<String> ipToCIDR(String ip, int n) {
        long first = 0;
        for (String part : ip.split("\\.")) {
            first = first << 8 | Long.parseLong(part);
        }
        long[] starts = new long[64];
        int[] bits = new int[64];
        int count = 0;
        for (long address = first; address < first + n; address++) {
            long start = address;
            int size = 0;
            while (count > 0
                    && bits[count - 1] == size
                    && starts[count - 1] == (start ^ 1L << size)) {
                start = starts[--count];
                size++;
            }
            starts[count] = start;
            bits[count++] = size;
        }
        List<String> blocks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long at = starts[i];
            blocks.add(
                    (at >> 24)
                            + "."
                            + (at >> 16 & 255)
                            + "."
                            + (at >> 8 & 255)
                            + "."
                            + (at & 255)
                            + "/"
                            + (32 - bits[i]));
        }
        return blocks;
    }
}
