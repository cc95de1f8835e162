// Follow-up: scans the array with the library.
function search(nums, target) {
    return nums.indexOf(target);
}
