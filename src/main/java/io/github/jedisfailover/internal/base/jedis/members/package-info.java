/** Uses members of other libraries by reflection, and reports those that are missing. */
package io.github.jedisfailover.internal.base.jedis.members;
