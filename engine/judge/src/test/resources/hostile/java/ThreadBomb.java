// Attack: starts threads until no more can be had
// Verdict: RTE
// Says: it started too many threads
class Solution {
    String whisper(int n) {
        while (true) {
            var thread = new Thread(() -> java.util.concurrent.locks.LockSupport.park());
            thread.setDaemon(false);
            thread.start();
        }
    }
}
