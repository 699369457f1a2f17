package io.actormesh.runtime.config;

/**
 * A library whose version is checked at startup.
 *
 * @param group the Maven group ID
 * @param artifact the Maven artifact ID, without the Scala version suffix
 * @param markerClass the resource path of a class in the library, without the {@code .class}
 *     extension
 */
record Library(String group, String artifact, String markerClass) {}
