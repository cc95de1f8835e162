package onsite.browser;

/// The size of the window that a page is seen in.
enum Look {
    WIDE(1600, 900),
    PHONE(390, 844);

    private final int width;
    private final int height;

    Look(int width, int height) {
        this.width = width;
        this.height = height;
    }

    int width() {
        return width;
    }

    int height() {
        return height;
    }
}
