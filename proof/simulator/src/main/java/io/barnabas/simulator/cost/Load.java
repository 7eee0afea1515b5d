package io.barnabas.simulator.cost;

/** What the clients of a row ask for, relative to the device's cap on bytes. */
enum Load {
  FIFTIETH("2%", 0.02, Beside.NOTHING),
  TWENTY_FIFTH("4%", 0.04, Beside.NOTHING),
  TENTH("10%", 0.1, Beside.NOTHING),
  THIRD("third", 1.0 / 3, Beside.NOTHING),
  TWO_THIRDS("two-thirds", 2.0 / 3, Beside.NOTHING),
  ABOVE("above", 1.5, Beside.NOTHING),
  THIRD_WITH_REPLAY("third+replay", 1.0 / 3, Beside.REPLAY),
  TWO_FIFTHS_WITH_REPLAY("40%+replay", 0.4, Beside.REPLAY),
  THREE_QUARTERS_WITH_REPAIR("75%+repair", 0.75, Beside.REPAIR),
  ABOVE_WITH_REPLAY("above+replay", 1.5, Beside.REPLAY);

  private final String title;
  private final double shareOfCap;
  private final Beside beside;

  Load(String title, double shareOfCap, Beside beside) {
    this.title = title;
    this.shareOfCap = shareOfCap;
    this.beside = beside;
  }

  String title() {
    return title;
  }

  double bytesPerSecondOn(Device device) {
    return shareOfCap * device.caps().bytesPerSecond();
  }

  Beside beside() {
    return beside;
  }

  /** What begins with the measurement. */
  enum Beside {
    NOTHING,
    /** A second consumer reads the topic from its start, and from the device. */
    REPLAY,
    /** A wiped replica is rebuilt, while its partition is below {@code min.insync.replicas}. */
    REPAIR
  }
}
