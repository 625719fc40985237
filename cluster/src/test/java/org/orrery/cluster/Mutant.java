package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * This module's classes and tests, loaded anew with one method changed. So a test can switch a
 * safeguard off, and the product needs no switch for it. Names of classes lack {@code
 * org.orrery.cluster}; a method is named {@code Class#method}.
 */
final class Mutant extends ClassLoader {

  private static final String PACKAGE = "org.orrery.cluster.";

  private final String owner;
  private final String method;
  private final MethodTransform change;

  private Mutant(String victim, MethodTransform change) {
    super(Mutant.class.getClassLoader());
    this.owner = classOf(victim);
    this.method = methodOf(victim);
    this.change = change;
  }

  private static String classOf(String method) {
    return PACKAGE + method.substring(0, method.indexOf('#'));
  }

  private static String methodOf(String method) {
    return method.substring(method.indexOf('#') + 1);
  }

  /** The method does nothing. */
  static Mutant without(String method) {
    return withBody(method, CodeBuilder::return_);
  }

  /** The method always gives one answer. */
  static Mutant answering(String method, boolean answer) {
    return withBody(method, code -> code.loadConstant(answer ? 1 : 0).ireturn());
  }

  /** The method always gives null. */
  static Mutant answeringNull(String method) {
    return withBody(method, code -> code.aconst_null().areturn());
  }

  /** The method takes any two longs that it compares for equal. */
  static Mutant blindToLongs(String method) {
    return new Mutant(
        method,
        MethodTransform.transformingCode(
            (code, element) -> {
              if (element instanceof Instruction each && each.opcode() == Opcode.LCMP) {
                code.pop2().pop2().iconst_0();
              } else {
                code.with(element);
              }
            }));
  }

  private static Mutant withBody(String method, Consumer<CodeBuilder> body) {
    return new Mutant(
        method,
        (builder, element) -> {
          if (element instanceof CodeModel) {
            builder.withCode(body);
          } else {
            builder.with(element);
          }
        });
  }

  /** Runs a test that needs no setting up, and throws what that throws. */
  void run(String test) throws Throwable {
    Class<?> tests = loadClass(classOf(test));
    Constructor<?> constructor = tests.getDeclaredConstructor();
    Method body = tests.getDeclaredMethod(methodOf(test));
    constructor.setAccessible(true);
    body.setAccessible(true);
    try {
      body.invoke(constructor.newInstance());
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith(PACKAGE)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] bytes = Objects.requireNonNull(file, name).readAllBytes();
      bytes = name.equals(owner) ? changed(bytes) : bytes;
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] changed(byte[] bytes) {
    Predicate<MethodModel> isVictim = each -> each.methodName().equalsString(method);
    ClassModel model = ClassFile.of().parse(bytes);
    assertThat(model.methods()).as("methods of %s named %s", owner, method).anyMatch(isVictim);
    return ClassFile.of()
        .transformClass(model, ClassTransform.transformingMethods(isVictim, change));
  }
}
