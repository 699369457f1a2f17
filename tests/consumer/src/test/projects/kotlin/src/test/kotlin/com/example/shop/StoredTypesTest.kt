package com.example.shop

import com.fasterxml.jackson.annotation.JsonCreator
import io.actormesh.runtime.codec.CodecException
import io.actormesh.runtime.codec.stored.StoredCodec
import io.actormesh.runtime.contract.ContractException
import io.actormesh.runtime.contract.FormerName
import io.actormesh.runtime.contract.StoredType
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Tests less common declarations, and changes to them, without a mesh. */
class StoredTypesTest {

    data class Paid(val amount: Long)

    data class Deposited(@FormerName("amount") val cents: Long, val currency: String = "EUR", val fee: Long = cents / 10)

    @JvmRecord
    data class PaidRecord(val amount: Long, val note: String?, val currency: String = "EUR")

    data class PaidFor(val amount: Long, val sku: Sku)

    @Test
    fun `added properties take their defaults`() {
        assertEquals(Deposited(50, "EUR", 5), convert<Paid, Deposited>(Paid(50)))
        assertEquals(PaidRecord(50, null, "EUR"), convert<Paid, PaidRecord>(Paid(50)))
    }

    @Test
    fun `added non-null property without a default is reported`() {
        val message = assertThrows<CodecException> { convert<Paid, PaidFor>(Paid(50)) }.message.orEmpty()

        assertTrue("sku is missing" in message && "default value" in message, message)
    }

    data class Wide(
        val p0: Int = 0, val p1: Int = 1, val p2: Int = 2, val p3: Int = 3, val p4: Int = 4, val p5: Int = 5,
        val p6: Int = 6, val p7: Int = 7, val p8: Int = 8, val p9: Int = 9, val p10: Int = 10, val p11: Int = 11,
        val p12: Int = 12, val p13: Int = 13, val p14: Int = 14, val p15: Int = 15, val p16: Int = 16, val p17: Int = 17,
        val p18: Int = 18, val p19: Int = 19, val p20: Int = 20, val p21: Int = 21, val p22: Int = 22, val p23: Int = 23,
        val p24: Int = 24, val p25: Int = 25, val p26: Int = 26, val p27: Int = 27, val p28: Int = 28, val p29: Int = 29,
        val p30: Int = 30, val p31: Int = 31, val amount: Long = 32, val p33: Int = 33,
    )

    @Test
    fun `defaults work with more than 32 parameters`() {
        assertEquals(Wide(amount = 50), convert<Paid, Wide>(Paid(50)))
    }

    sealed interface Outcome<out T> {
        data class Found<T>(val value: T) : Outcome<T>

        data class Failed(val reason: String) : Outcome<Nothing>

        companion object Pending : Outcome<Nothing>
    }

    @JvmInline
    value class Count(val value: Int)

    data class Annotated @JsonCreator constructor(val count: Count, val limit: Count?, val sku: Sku = Sku("none"))

    data class Report(val outcomes: List<Outcome<String?>>, val annotated: Annotated) {
        lateinit var author: String
    }

    @Test
    fun `generic types, companion objects and boxed value classes survive a round trip`() {
        val outcomes = listOf(Outcome.Found("a"), Outcome.Found(null), Outcome.Failed("b"), Outcome.Pending)
        val report = Report(outcomes, Annotated(Count(1), Count(2)))

        assertEquals(report, convert<Report, Report>(report))
    }

    data class Timed(val timeout: kotlin.time.Duration, val attempts: UInt)

    @Test
    fun `value classes of the Kotlin library are rejected`() {
        val message = assertThrows<ContractException> { codec(Timed::class.java) }.message.orEmpty()

        assertTrue("kotlin.time.Duration" in message && "kotlin.UInt" in message, message)
    }

    private inline fun <reified A : Any, reified B> convert(value: A) =
        codec(B::class.java).decode(codec(A::class.java).encode(value)) as B

    private fun codec(type: Class<*>) = StoredCodec(StoredType.of("shop", listOf(type)).single().shape())
}
