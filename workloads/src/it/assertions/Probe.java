import com.antithesis.sdk.Assert;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.File;

class Probe {
    public static void main(String[] args) throws InterruptedException {
        var details = JsonNodeFactory.instance.objectNode().put("order", 43);
        Assert.always(true, "java", details);
        System.out.println("started");
        while (!new File("/tmp/crash").delete()) {
            Thread.sleep(50);
        }
        Assert.always(!"yes".equals(System.getenv("BROKEN")), "java", details);
        Runtime.getRuntime().halt(137);
    }
}
