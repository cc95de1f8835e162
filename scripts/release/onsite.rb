class Onsite < Formula
  desc "Workbench for backend interview preparation"
  homepage "@ADDRESS@"
  license "Apache-2.0"
  # scripts/release.sh puts the version and the archives here.

  def install
    libexec.install Dir["*"]
    bin.install_symlink libexec/"onsite"
  end

  def caveats
    "Java is included. To solve exercises in Python or Go, run: brew install python go"
  end

  test do
    assert_match "Onsite #{version}", shell_output("#{bin}/onsite --version")
  end
end
