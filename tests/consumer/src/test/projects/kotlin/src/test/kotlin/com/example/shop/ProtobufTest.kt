package com.example.shop

import com.google.protobuf.DescriptorProtos.FileDescriptorProto
import com.google.protobuf.Descriptors.FileDescriptor
import com.google.protobuf.DynamicMessage
import com.google.protobuf.EmptyProto
import com.google.protobuf.TextFormat
import io.actormesh.grpc.schema.ServiceSchema
import io.actormesh.runtime.ingress.ExposedService
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Test

/** Decodes gRPC requests into Kotlin classes. */
class ProtobufTest {
    private val schema = ServiceSchema.of(ExposedService.of(catalogContract("catalog")))
    private val file = FileDescriptor.buildFrom(
        FileDescriptorProto.parseFrom(schema.fileDescriptors()[schema.fileName()]),
        arrayOf(EmptyProto.getDescriptor()),
    )

    private fun request(method: String, text: String): CatalogCommand {
        val message = DynamicMessage.newBuilder(file.services[0].findMethodByName(method).inputType)
        TextFormat.merge(text, message)
        val bytes = message.build().toByteArray()
        return schema.methods().first { it.name() == method }.decodeRequest(bytes, 0, bytes.size, emptyMap())
    }

    @Test
    fun `absent field gets its default but zero stays zero`() {
        assertEquals(20, (request("Search", "text: 'tea'") as Search).limit)
        assertEquals(0, (request("Search", "text: 'tea' limit: 0") as Search).limit)
    }

    @Test
    fun `absent collection is empty and objects keep their identity`() {
        val text = "product { sku: 't-1' name: 'Tea' discounts { free_shipping {} } }"

        val product = (request("Publish", text) as Publish).product

        val discounts = listOf(FreeShipping)
        assertEquals(Product(Sku("t-1"), "Tea", "", null, null, tags = emptyList(), discounts = discounts), product)
        assertEquals("A1", product.shelf)
        assertSame(FreeShipping, product.discounts[0])
        assertSame(UnsubscribeAll, request("UnsubscribeAll", ""))
    }
}
