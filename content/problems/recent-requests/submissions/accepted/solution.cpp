class RecentRequests {
public:
    RecentRequests(int window) : window(window) {}

    int ping(int time) {
        times.push(time);
        while (time - times.front() >= window) {
            times.pop();
        }
        return ssize(times);
    }

private:
    int window;
    queue<int> times; // requests in the window, oldest first
};
