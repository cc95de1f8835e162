class KthLargest {
public:
    KthLargest(int k, vector<int>& nums) : k(k) {
        for (int num : nums) {
            add(num);
        }
    }

    int add(int val) {
        largest.push(val);
        if (ssize(largest) > k) {
            largest.pop();
        }
        return largest.top();
    }

private:
    int k;
    priority_queue<int, vector<int>, greater<>> largest; // the smallest on top
};
