import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

// Wrong: treats the address as a signed integer, so a first byte of 128 or more comes out negative.
class Solution {
    List<String> ipToCIDR(String ip, int n) {
        long start =
                Arrays.stream(ip.split("\\."))
                        .mapToLong(Long::parseLong)
                        .reduce((high, low) -> high * 256 + low)
                        .orElseThrow();
        List<String> blocks = new ArrayList<>();
        while (n > 0) {
            int size = Integer.highestOneBit(n);
            while (start % size != 0) {
                size /= 2;
            }
            blocks.add(format((int) start) + "/" + (32 - Integer.numberOfTrailingZeros(size)));
            start += size;
            n -= size;
        }
        return blocks;
    }

    private String format(long address) {
        return "%s.%s.%s.%s"
                .formatted(
                        address >> 24, (address >> 16) & 255, (address >> 8) & 255, address & 255);
    }
}
