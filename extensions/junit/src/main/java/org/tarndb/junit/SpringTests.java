package org.tarndb.junit;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** The lock that serializes Spring tests, which may share an application context. It loads no class of Spring. */
final class SpringTests implements ResourceLocksProvider {
    private static final String EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    static boolean includes(Class<?> testClass) {
        return AnnotationSupport.findRepeatableAnnotations(testClass, ExtendWith.class).stream()
                        .flatMap(annotation -> Stream.of(annotation.value()))
                        .anyMatch(extension -> extension.getName().equals(EXTENSION))
                || (testClass.isMemberClass()
                        && !Modifier.isStatic(testClass.getModifiers())
                        && includes(testClass.getEnclosingClass()));
    }

    @Override
    public Set<Lock> provideForClass(Class<?> testClass) {
        return includes(testClass) ? Set.of(new Lock(SpringTests.class.getName())) : Set.of();
    }

    @Override
    public Set<Lock> provideForNestedClass(List<Class<?>> enclosingClasses, Class<?> testClass) {
        return provideForClass(testClass);
    }
}
