/** Code that every other part may use. It depends on no other part. */
package io.github.jedisfailover.internal.base;
