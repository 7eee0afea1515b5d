package io.barnabas.simulator.cost;

/** What the clients of a row ask for, relative to the device's cap on bytes. */
enum Load {
  FIFTIETH("2%", 0.02, false),
  TWENTY_FIFTH("4%", 0.04, false),
  TENTH("10%", 0.1, false),
  THIRD("third", 1.0 / 3, false),
  TWO_THIRDS("two-thirds", 2.0 / 3, false),
  ABOVE("above", 1.5, false),
  THIRD_WITH_REPLAY("third+replay", 1.0 / 3, true),
  TWO_FIFTHS_WITH_REPLAY("40%+replay", 0.4, true),
  ABOVE_WITH_REPLAY("above+replay", 1.5, true);

  private final String title;
  private final double shareOfCap;
  private final boolean hasReplay;

  Load(String title, double shareOfCap, boolean hasReplay) {
    this.title = title;
    this.shareOfCap = shareOfCap;
    this.hasReplay = hasReplay;
  }

  String title() {
    return title;
  }

  double bytesPerSecondOn(Device device) {
    return shareOfCap * device.caps().bytesPerSecond();
  }

  /** Whether a second consumer reads the topic from its start, and from the device. */
  boolean hasReplay() {
    return hasReplay;
  }
}
