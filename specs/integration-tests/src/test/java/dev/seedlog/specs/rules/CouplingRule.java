package dev.seedlog.specs.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Collection;

/** A file uses at most 40 of the project's files in other packages. Generated wire types may use more. */
final class CouplingRule extends ArchCondition<JavaClass> {

    static final int MAX_USED_FILES = 40;
    private static final String GENERATED = "dev.seedlog.wire";

    private SourceGraph graph;

    CouplingRule() {
        super("use at most " + MAX_USED_FILES + " files of other packages");
    }

    @Override
    public void init(Collection<JavaClass> all) {
        graph = new SourceGraph(all);
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        String file = SourceGraph.fileOf(type);
        if (!type.getName().equals(file) || type.getPackageName().startsWith(GENERATED)) {
            return;
        }
        int used = graph.usedElsewhere(file).size();
        if (used > MAX_USED_FILES) {
            events.add(SimpleConditionEvent.violated(type, file + " uses " + used + " files of other packages"));
        }
    }
}
