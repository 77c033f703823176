package shop;

import java.util.List;
import org.springframework.data.repository.CrudRepository;

/** The repository of orders. */
public interface Orders extends CrudRepository<Order, String> {
  List<Order> findByUser(String user);
}
