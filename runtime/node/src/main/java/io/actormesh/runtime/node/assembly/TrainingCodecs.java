package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.json.JsonSamples;
import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.node.plan.Hosting;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes and decodes samples of the application's types in a training run. Findings are ignored,
 * because the configuration determines which codecs a node uses and which findings are errors.
 */
final class TrainingCodecs {

  private static final Logger LOG = LoggerFactory.getLogger(TrainingCodecs.class);
  private static final int ROUNDS = 10;

  private TrainingCodecs() {}

  static void exercise(ServiceContract<?> contract) {
    JsonSamples json = new JsonSamples();
    for (int round = 0; round < ROUNDS; round++) {
      for (PayloadCodec codec : List.of(Codecs.compact(), Codecs.cbor(), Codecs.kryo())) {
        var unused = ContractSelfCheck.check(contract, codec);
      }
      for (Operation<?> operation : contract.operations()) {
        var unusedMessage = json.message(operation);
        var unusedReply = operation.reply().flatMap(json::value);
      }
    }
  }

  static void exerciseStoredTypes(Hosting<?> hosting) {
    ServiceContract<?> contract = hosting.contract();
    try {
      for (StoredType type :
          StoredType.of(contract.name(), hosting.stored(), contract.conversions())) {
        var unused = RoundTripWarnings.ofStored(type.shape());
      }
    } catch (ContractException e) {
      LOG.debug(
          "Skipping the stored types of {}, which need another serializer", contract.name(), e);
    }
  }
}
