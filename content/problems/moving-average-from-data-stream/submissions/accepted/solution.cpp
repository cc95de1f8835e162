class MovingAverage {
public:
    MovingAverage(int size) : size(size) {}

    double next(int val) {
        window.push(val);
        sum += val;
        if (ssize(window) > size) {
            sum -= window.front();
            window.pop();
        }
        return (double) sum / window.size();
    }

private:
    queue<int> window;
    int size;
    long long sum = 0;
};
