class Solution {
public:
    vector<string> ipToCIDR(string ip, int n) {
        long long start = 0;
        istringstream parts(ip);
        for (string part; getline(parts, part, '.');) {
            start = start * 256 + stoi(part);
        }
        vector<string> blocks;
        while (n > 0) {
            unsigned size = bit_floor((unsigned) n);
            while (start % size != 0) {
                size /= 2;
            }
            blocks.push_back(format(start) + "/" + to_string(32 - countr_zero(size)));
            start += size;
            n -= size;
        }
        return blocks;
    }

private:
    static string format(long long address) {
        string text = to_string(address >> 24);
        for (int shift : {16, 8, 0}) {
            text += "." + to_string((address >> shift) & 255);
        }
        return text;
    }
};
