package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.value.FileBytes;
import io.actormesh.runtime.contract.FormFile;

/** Encodes a file as {@link FileBytes}. */
final class KryoFile extends KryoValue {

  private final FileAddresses addresses;

  KryoFile(FileAddresses addresses) {
    super(KryoFieldFormat.COUNTED);
    this.addresses = addresses;
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    KryoScalars.writeBytes(out, FileBytes.encode((FormFile) value, addresses));
  }

  @Override
  Object read(Kryo kryo, Input in) {
    return FileBytes.decode(KryoScalars.readBytes(in), addresses);
  }
}
