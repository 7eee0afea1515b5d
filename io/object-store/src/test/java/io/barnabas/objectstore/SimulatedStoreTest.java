package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStore;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedWorld;
import java.util.concurrent.CompletionStage;

class SimulatedStoreTest extends ObjectStoreContract {
  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedObjectStore bucket = new SimulatedObjectStore(world);

  @Override
  ObjectStore connect() {
    return bucket.connect();
  }

  @Override
  <T> T await(CompletionStage<T> stage) {
    world.runFor(SimulatedObjectStore.TIMEOUT_NS);
    return super.await(stage);
  }
}
