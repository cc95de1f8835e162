// Attack: recurses without end through methods that the JIT compiler inlines
// Verdict: RTE
// Says: stack overflow
class Solution {
    String whisper(int n) {
        for (int i = 0; i < 20_000; i++) {
            n += a(100);
        }
        return "" + a(-1) + n;
    }

    static int a(int n) { return n == 0 ? 0 : b(n - 1); }
    static int b(int n) { return c(n); }
    static int c(int n) { return d(n); }
    static int d(int n) { return e(n); }
    static int e(int n) { return f(n); }
    static int f(int n) { return g(n); }
    static int g(int n) { return h(n); }
    static int h(int n) { return a(n); }
}
