/**
 * A sample shop with ten services:
 *
 * <ul>
 *   <li>{@link io.actormesh.samples.storefront.Checkout} accepts orders.
 *   <li>{@link io.actormesh.samples.storefront.OrderPlacement} is the workflow that places them.
 *   <li>{@link io.actormesh.samples.storefront.Inventory} reserves the items of an order.
 *   <li>{@link io.actormesh.samples.storefront.Pricing} calculates the total price.
 *   <li>{@link io.actormesh.samples.storefront.Catalog} lists the products and their unit prices.
 *   <li>{@link io.actormesh.samples.storefront.Orders} records and streams the status of each
 *       order.
 *   <li>{@link io.actormesh.samples.storefront.Carts} stores each customer's cart.
 *   <li>{@link io.actormesh.samples.storefront.CustomerOrders} lists each customer's orders.
 *   <li>{@link io.actormesh.samples.storefront.Loyalty} stores each customer's loyalty points.
 *   <li>{@link io.actormesh.samples.storefront.Wrapping} wraps gifts and is easy to overload.
 * </ul>
 *
 * <p>Except for the workflow, each service is a plain typed actor. {@link
 * io.actormesh.samples.storefront.StorefrontApp} hosts them on a node.
 */
@NullMarked
package io.actormesh.samples.storefront;

import org.jspecify.annotations.NullMarked;
