class Logger {
public:
    bool shouldPrintMessage(int timestamp, string message) {
        if (timestamp < nextAllowed[message]) { // 0 for a new message
            return false;
        }
        nextAllowed[message] = timestamp + WAIT_SECONDS;
        return true;
    }

private:
    static constexpr int WAIT_SECONDS = 10;

    unordered_map<string, int> nextAllowed;
};
